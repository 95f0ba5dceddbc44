#pragma once

#include <cstdint>

namespace lightcone::analysis::checkers {

/// 128 bits that represent a set or a state. Parts are combined by exclusive or, so adding a part
/// again removes it. Among a thousand million different configurations, two have the same
/// fingerprint with a probability below 10^-20. So a search may treat equal fingerprints as equal.
struct Fingerprint
{
    std::uint64_t high = 0;
    std::uint64_t low = 0;

    /// Returns the fingerprint of one part, given the part's kind and number.
    static Fingerprint of(std::uint64_t kind, std::uint64_t which)
    {
        return {mix(mix(kind ^ 0x243F6A8885A308D3ULL) + which),
                mix(mix(kind ^ 0x13198A2E03707344ULL) + which)};
    }

    Fingerprint& operator^=(const Fingerprint& other)
    {
        high ^= other.high;
        low ^= other.low;
        return *this;
    }
    friend Fingerprint operator^(Fingerprint left, const Fingerprint& right)
    {
        return left ^= right;
    }
    friend bool operator==(const Fingerprint&, const Fingerprint&) = default;

private:
    /// The finalizer of SplitMix64: every output bit depends on every input bit.
    static std::uint64_t mix(std::uint64_t bits)
    {
        bits += 0x9E3779B97F4A7C15ULL;
        bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9ULL;
        bits = (bits ^ (bits >> 27U)) * 0x94D049BB133111EBULL;
        return bits ^ (bits >> 31U);
    }
};

} // namespace lightcone::analysis::checkers
