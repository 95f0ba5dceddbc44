#include "engine/kv/image.h"

#include "engine/describe/described.h"

#include <boost/describe/members.hpp>
#include <boost/mp11.hpp>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <iterator>
#include <utility>
#include <vector>

namespace lightcone::kv {

namespace {

constexpr std::string_view digits = "0123456789abcdef";

/// Maps each character to its value as a hex digit, or to -1. A table is faster than comparisons,
/// whose branches would often be mispredicted.
constexpr auto digitValues = [] {
    std::array<std::int16_t, 256> values{};
    values.fill(-1);
    for (std::size_t i = 0; i < digits.size(); ++i) {
        values[static_cast<unsigned char>(digits[i])] = static_cast<std::int16_t>(i);
    }
    return values;
}();

std::string digitsOf(std::string_view bytes)
{
    std::string image(2 * bytes.size(), '0');
    auto next = image.begin();
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        *next++ = digits[byte >> 4];
        *next++ = digits[byte & 15];
    }
    return image;
}

/// Returns the encoded size of a string: a varint for the length, plus the content.
std::size_t encodedSize(const std::string& text)
{
    return (std::bit_width(text.size() | 1U) + 6) / 7 + text.size();
}

/// Encodes all members of a Store except the first, which holds the entries.
Bytes bytesAfterEntries(const Store& store)
{
    using Members = boost::describe::describe_members<Store, boost::describe::mod_any_access>;
    Bytes bytes;
    boost::mp11::mp_for_each<boost::mp11::mp_pop_front<Members>>(
        [&](auto member) { bytes += describe::toBytes(store.*member.pointer); });
    return bytes;
}

} // namespace

std::string imageOf(const Store& store)
{
    return digitsOf(describe::toBytes(store));
}

bool isLarge(const Store& store)
{
    return store.entries().bytes() > (std::size_t{2} << 20);
}

std::string smallImageOf(const Store& store)
{
    return isLarge(store) ? std::string() : imageOf(store);
}

/// Finds byte offsets in a store's encoding. The encoding consists of the number of entries
/// (`head`), the entries, and the store's other members (`tail`).
struct ImageReader::Index
{
    struct SeekPoint
    {
        std::size_t byte = 0;
        Entries::const_iterator entry{};
    };

    explicit Index(Store indexed)
        : store(std::move(indexed))
        , head(describe::toBytes(std::uint64_t{store.size()}))
        , tail(bytesAfterEntries(store))
        , marks{{head.size(), store.entries().begin()}}
        , size(head.size())
    {
        constexpr std::size_t betweenMarks = std::size_t{16} << 10;
        for (auto each = store.entries().begin(); each != store.entries().end(); ++each) {
            if (size - marks.back().byte >= betweenMarks) {
                marks.push_back({size, each});
            }
            size += encodedSize(each->first) + encodedSize(each->second);
        }
        size += tail.size();
    }

    [[nodiscard]] Bytes bytes(std::size_t begin, std::size_t end) const
    {
        const auto mark = std::prev(
            std::ranges::upper_bound(marks.begin() + 1, marks.end(), begin, {}, &SeekPoint::byte));
        auto out = mark == marks.begin() ? head : Bytes();
        const auto first = mark->byte - out.size();
        for (auto each = mark->entry; first + out.size() < end; ++each) {
            if (each == store.entries().end()) {
                out += tail;
                break;
            }
            out += describe::toBytes(each->first);
            out += describe::toBytes(each->second);
        }
        return out.substr(begin - first, end - begin);
    }

    Store store;
    Bytes head;
    Bytes tail;
    std::vector<SeekPoint> marks;
    std::size_t size; ///< in bytes
};

ImagePart ImageReader::read(std::string_view small, const Store& store, std::size_t offset,
                            std::size_t mostDigits)
{
    if (small.empty() && (!m_index || m_index->store != store)) {
        m_index = std::make_shared<const Index>(store);
    }
    const auto size = small.empty() ? 2 * m_index->size : small.size();
    const auto begin = std::min(offset, size);
    const auto length = std::min(mostDigits, size - begin);
    auto data = small.empty()
        ? digitsOf(m_index->bytes(begin / 2, (begin + length + 1) / 2)).substr(begin % 2, length)
        : std::string(small.substr(begin, length));
    return {begin, std::move(data), begin + length == size};
}

lightcone::Result<Store> storeFrom(std::string_view image)
{
    const auto valueOf = [](char digit) { return digitValues[static_cast<unsigned char>(digit)]; };
    if (image.size() % 2 != 0) {
        return fail("a snapshot's data has an odd number of digits");
    }
    Bytes bytes(image.size() / 2, '\0');
    auto next = bytes.begin();
    for (std::size_t i = 0; i < image.size(); i += 2) {
        const auto high = valueOf(image[i]);
        const auto low = valueOf(image[i + 1]);
        if (high < 0 || low < 0) {
            return fail("a snapshot's data holds something else than hexadecimal digits");
        }
        *next++ = static_cast<char>(high * 16 + low);
    }
    return describe::fromBytes<Store>(bytes);
}

} // namespace lightcone::kv
