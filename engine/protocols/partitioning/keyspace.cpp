#include "engine/protocols/partitioning/keyspace.h"

#include "engine/core/check.h"
#include "engine/core/hash.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <iterator>
#include <utility>

namespace lightcone::protocols::partitioning {

SpanView SpanView::intersection(SpanView other) const
{
    const bool endsLater = end.empty() || (!other.end.empty() && precedes(other.end, end));
    return {precedes(begin, other.begin) ? other.begin : begin, endsLater ? other.end : end};
}

Span Span::intersection(const Span& other) const
{
    const auto both = view().intersection(other.view());
    return {Point(both.begin), Point(both.end)};
}

Spans without(Spans spans, SpanView taken)
{
    for (auto span = spans.begin(); span != spans.end();) {
        if (!span->view().overlaps(taken)) {
            ++span;
            continue;
        }
        const bool keepsFront = precedes(span->begin, taken.begin);
        const bool keepsBack =
            !taken.end.empty() && (span->end.empty() || precedes(taken.end, span->end));
        if (keepsFront && keepsBack) {
            Span front{std::exchange(span->begin, Point(taken.end)), Point(taken.begin)};
            span = spans.insert(span, std::move(front)) + 2;
        } else if (keepsFront) {
            (span++)->end = taken.begin;
        } else if (keepsBack) {
            (span++)->begin = taken.end;
        } else {
            span = spans.erase(span);
        }
    }
    return spans;
}

const Place* find(const Places& places, std::string_view point)
{
    const auto after = std::upper_bound(
        places.begin(), places.end(), point,
        [](std::string_view at, const Place& place) { return precedes(at, place.begin); });
    if (after == places.begin()) {
        return nullptr;
    }
    const auto& place = *std::prev(after);
    return place.view().contains(point) ? &place : nullptr;
}

bool mergeIntoMap(Places& places, const Place& fresh)
{
    const auto same = std::lower_bound(
        places.begin(), places.end(), fresh.begin,
        [](const Place& place, const Point& begin) { return precedes(place.begin, begin); });
    if (same != places.end() && same->begin == fresh.begin && same->end == fresh.end) {
        const bool newer = same->epoch < fresh.epoch;
        if (newer || (same->epoch == fresh.epoch && same->shard == fresh.shard)) {
            *same = fresh;
        }
        return newer;
    }
    const bool follows =
        places.empty() || (same == places.end() && !places.back().view().overlaps(fresh.view()));
    if (follows) {
        places.push_back(fresh); // Fast path: the entries of a whole map arrive in order.
        return true;
    }
    Places next;
    Spans rest{fresh.span()};
    for (const auto& place : places) {
        if (!place.view().overlaps(fresh.view())) {
            next.push_back(place);
        } else if (place.epoch >= fresh.epoch) {
            next.push_back(place);
            rest = without(std::move(rest), place.view());
        } else {
            for (const auto& left : without({place.span()}, fresh.view())) {
                next.push_back(place);
                next.back().begin = left.begin;
                next.back().end = left.end;
            }
        }
    }
    for (const auto& span : rest) {
        next.push_back(fresh);
        next.back().begin = span.begin;
        next.back().end = span.end;
    }
    std::sort(next.begin(), next.end(),
              [](const Place& a, const Place& b) { return a.begin < b.begin; });
    places = std::move(next);
    return !rest.empty();
}

std::string_view rowOf(std::string_view key)
{
    return key.substr(0, key.find('.'));
}

std::string keyBoundOf(std::string_view row)
{
    const auto low =
        std::ranges::find_if(row, [](char c) { return static_cast<unsigned char>(c) <= '.'; });
    // In ASCII, '/' is the character after '.'.
    return std::string(row.begin(), low) + (low == row.end() ? "" : "/");
}

std::string_view columnOf(std::string_view key)
{
    const auto dot = key.find('.');
    return dot == std::string_view::npos ? std::string_view() : key.substr(dot + 1);
}

std::uint32_t hashOf(std::string_view text)
{
    Hasher hasher;
    hasher.add(text);
    return static_cast<std::uint32_t>(hasher.value() >> 32);
}

Point hashPoint(std::uint32_t hash)
{
    constexpr std::string_view digits = "0123456789abcdef";
    Point point(8, '0');
    for (auto digit = point.rbegin(); digit != point.rend(); ++digit, hash /= 16) {
        *digit = digits[hash % 16];
    }
    return point;
}

double shareOf(const Span& span)
{
    constexpr std::uint64_t circle = std::uint64_t{1} << 32;
    const auto numberOf = [](const Point& point, std::uint64_t otherwise) {
        std::uint64_t number = otherwise;
        std::from_chars(point.data(), point.data() + point.size(), number, 16);
        return number;
    };
    const auto end = span.end.empty() ? circle : numberOf(span.end, circle);
    return static_cast<double>(end - numberOf(span.begin, 0)) / static_cast<double>(circle);
}

std::string textOf(const Span& span)
{
    return fmt::format("[{}, {})", span.begin, span.end);
}

} // namespace lightcone::protocols::partitioning
