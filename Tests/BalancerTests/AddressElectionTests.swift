struct AddressElectionTests {}
