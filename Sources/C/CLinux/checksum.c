#include "martlet_checksum.h"

#include <string.h>

/* Bit by bit: slow, for processors without the instruction. */
static uint32_t portable_crc32c(uint32_t crc, const unsigned char *bytes, size_t count) {
    for (size_t i = 0; i < count; i++) {
        crc ^= bytes[i];
        for (int bit = 0; bit < 8; bit++) {
            crc = (crc >> 1) ^ (0x82F63B78u & (0u - (crc & 1)));
        }
    }
    return crc;
}

#if defined(__x86_64__)
#include <wmmintrin.h>

/* The instruction takes three cycles, and three can be under way: so three lanes of this size are summed side by side. */
enum { LANE_BYTES = 256 };
/* x^(8n - 33) modulo the polynomial, reflected, for the n bytes of one lane and of two. */
static const uint32_t ONE_LANE = 0xB9E02B86u, TWO_LANES = 0xDD7E3B0Cu;

static uint64_t word_at(const unsigned char *bytes) {
    uint64_t word;
    memcpy(&word, bytes, 8);
    return word;
}

/* The sum as it would be after the zeros that `lanes` stands for. */
__attribute__((target("sse4.2,pclmul")))
static uint64_t shifted(uint64_t crc, uint32_t lanes) {
    __m128i product = _mm_clmulepi64_si128(_mm_cvtsi64_si128((long long)crc), _mm_cvtsi64_si128(lanes), 0);
    return __builtin_ia32_crc32di(0, (uint64_t)_mm_cvtsi128_si64(product));
}

__attribute__((target("sse4.2")))
static uint32_t hardware_crc32c(uint32_t crc, const unsigned char *bytes, size_t count) {
    uint64_t wide = crc;
    for (; count >= 3 * LANE_BYTES && __builtin_cpu_supports("pclmul"); bytes += 3 * LANE_BYTES, count -= 3 * LANE_BYTES) {
        uint64_t second = 0, third = 0;
        for (const unsigned char *at = bytes; at < bytes + LANE_BYTES; at += 8) {
            wide = __builtin_ia32_crc32di(wide, word_at(at));
            second = __builtin_ia32_crc32di(second, word_at(at + LANE_BYTES));
            third = __builtin_ia32_crc32di(third, word_at(at + 2 * LANE_BYTES));
        }
        wide = shifted(wide, TWO_LANES) ^ shifted(second, ONE_LANE) ^ third;
    }
    for (; count >= 8; bytes += 8, count -= 8) {
        wide = __builtin_ia32_crc32di(wide, word_at(bytes));
    }
    crc = (uint32_t)wide;
    for (; count > 0; bytes++, count--) {
        crc = __builtin_ia32_crc32qi(crc, *bytes);
    }
    return crc;
}

static int has_hardware(void) {
    return __builtin_cpu_supports("sse4.2");
}
#elif defined(__aarch64__)
#include <sys/auxv.h>

/* The first version of the architecture, which compilers assume, leaves the instruction optional. */
__attribute__((target("crc")))
static uint32_t hardware_crc32c(uint32_t crc, const unsigned char *bytes, size_t count) {
    for (; count >= 8; bytes += 8, count -= 8) {
        uint64_t word;
        memcpy(&word, bytes, 8);
        crc = __builtin_arm_crc32cd(crc, word);
    }
    for (; count > 0; bytes++, count--) {
        crc = __builtin_arm_crc32cb(crc, *bytes);
    }
    return crc;
}

static int has_hardware(void) {
    return (getauxval(AT_HWCAP) & HWCAP_CRC32) != 0;
}
#else
static uint32_t hardware_crc32c(uint32_t crc, const unsigned char *bytes, size_t count) {
    return portable_crc32c(crc, bytes, count);
}

static int has_hardware(void) {
    return 0;
}
#endif

uint32_t martlet_crc32c(uint32_t before, const void *bytes, size_t count) {
    uint32_t crc = ~before;
    crc = has_hardware() ? hardware_crc32c(crc, bytes, count) : portable_crc32c(crc, bytes, count);
    return ~crc;
}

void martlet_prefetch(const void *bytes, size_t count) {
    for (size_t ahead = 0; ahead < count && ahead < 8192; ahead += 64) {
        __builtin_prefetch((const char *)bytes + ahead, 0, 2);
    }
}

size_t martlet_leading_zeros(const void *bytes, size_t count) {
    const unsigned char *at = bytes;
    size_t i = 0;
    for (; i + 8 <= count; i += 8) {
        uint64_t word;
        memcpy(&word, at + i, 8);
        if (word != 0) {
            break;
        }
    }
    while (i < count && at[i] == 0) {
        i++;
    }
    return i;
}
