/// A date of the proleptic Gregorian calendar and a time of day, in UTC. For another zone, add its offset first.
///
/// The arithmetic follows H. Hinnant's "chrono-Compatible Low-Level Date Algorithms": years begin in March, so that
/// the leap day is their last, and an era of 400 of them always has 146,097 days.
package struct CivilTime: Hashable, Sendable {
    /// English abbreviations, from January.
    package static let monthNames = [
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ]
    /// English abbreviations, from Sunday.
    package static let weekdayNames = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"]

    package let year: Int
    /// The month, from 1.
    package let month: Int
    /// The day of the month, from 1.
    package let day: Int
    package let secondOfDay: Int
    private let daysSinceEpoch: Int

    package init(secondsSinceEpoch seconds: Int64) {
        let days = Int(seconds / 86_400)
        let rest = Int(seconds % 86_400)
        self.daysSinceEpoch = rest < 0 ? days - 1 : days
        self.secondOfDay = rest < 0 ? rest + 86_400 : rest
        let shifted = self.daysSinceEpoch + 719_468  // from 0000-03-01
        let era = (shifted >= 0 ? shifted : shifted - 146_096) / 146_097
        let dayOfEra = shifted - era * 146_097
        let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayFromMarch = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let monthFromMarch = (5 * dayFromMarch + 2) / 153
        self.day = dayFromMarch - (153 * monthFromMarch + 2) / 5 + 1
        self.month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
        self.year = era * 400 + yearOfEra + (monthFromMarch < 10 ? 0 : 1)
    }

    package var hour: Int { self.secondOfDay / 3600 }
    package var minute: Int { self.secondOfDay / 60 % 60 }
    package var second: Int { self.secondOfDay % 60 }
    /// The day of the week, from 0 for Sunday. The epoch was a Thursday.
    package var weekday: Int { ((self.daysSinceEpoch + 4) % 7 + 7) % 7 }
    /// The day of the year, from 0.
    package var dayOfYear: Int { self.daysSinceEpoch - Self.daysSinceEpoch(year: self.year, month: 1, day: 1) }

    static func daysSinceEpoch(year: Int, month: Int, day: Int) -> Int {
        let year = month <= 2 ? year - 1 : year
        let era = (year >= 0 ? year : year - 399) / 400
        let yearOfEra = year - era * 400
        let monthFromMarch = month <= 2 ? month + 9 : month - 3
        let dayFromMarch = (153 * monthFromMarch + 2) / 5 + day - 1
        let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayFromMarch
        return era * 146_097 + dayOfEra - 719_468
    }

    static func dayCount(ofMonth month: Int, in year: Int) -> Int {
        switch month {
        case 2: year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }
}
