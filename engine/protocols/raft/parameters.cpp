#include "engine/protocols/raft/parameters.h"

#include <charconv>
#include <fmt/format.h>
#include <optional>
#include <utility>
#include <vector>

namespace lightcone::protocols::raft {
namespace {

std::vector<std::string_view> split(std::string_view text, char separator)
{
    std::vector<std::string_view> parts;
    while (true) {
        const auto end = text.find(separator);
        auto part = text.substr(0, end);
        while (part.starts_with(' ')) {
            part.remove_prefix(1);
        }
        while (part.ends_with(' ')) {
            part.remove_suffix(1);
        }
        if (!part.empty()) {
            parts.push_back(part);
        }
        if (end == std::string_view::npos) {
            return parts;
        }
        text.remove_prefix(end + 1);
    }
}

template <class T>
std::optional<T> number(std::string_view text)
{
    T value{};
    const auto* end = text.data() + text.size();
    const auto [rest, error] = std::from_chars(text.data(), end, value);
    return error == std::errc{} && rest == end ? std::optional(value) : std::nullopt;
}

/// Parses an entry such as "4" or "4:x=1".
Result<Entry> parseEntry(std::string_view word)
{
    const auto colon = word.find(':');
    const auto term = number<Term>(word.substr(0, colon));
    if (!term || *term == 0) {
        return fail(fmt::format("logs: expected a term of at least 1, found '{}'", word));
    }
    Entry entry{*term, {}, NoOp{}};
    if (colon != std::string_view::npos) {
        const auto put = word.substr(colon + 1);
        const auto equals = put.find('=');
        if (equals == 0 || equals == std::string_view::npos) {
            return fail(fmt::format("logs: expected key=value after the term, found '{}'", word));
        }
        entry.command =
            kv::Put{std::string(put.substr(0, equals)), std::string(put.substr(equals + 1))};
    }
    return entry;
}

Result<Entries> parseLog(std::string_view text)
{
    Entries log;
    for (const auto word : split(text, ' ')) {
        auto entry = parseEntry(word);
        if (!entry) {
            return entry.error();
        }
        if (!log.empty() && log.back().term > entry->term) {
            return fail(fmt::format("logs: terms must not decrease within a log, found {} after {}",
                                    entry->term, log.back().term));
        }
        log.push_back(std::move(*entry));
    }
    return log;
}

/// Returns the first index at which two logs violate the Log Matching Property (§3.5).
std::optional<Index> mismatch(const Entries& a, const Entries& b)
{
    bool same = true;
    for (std::size_t i = 0; i < a.size() && i < b.size(); ++i) {
        const bool equal = a[i] == b[i];
        if (a[i].term == b[i].term && !(equal && same)) {
            return i + 1;
        }
        same = same && equal;
    }
    return std::nullopt;
}

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.electionTimeoutLow <= parameters.heartbeat) {
        return fail(fmt::format("electionTimeoutLow: expected more than the heartbeat interval "
                                "({}); otherwise followers suspect a healthy leader",
                                toText(parameters.heartbeat)));
    }
    if (parameters.readMode == ReadMode::Lease && !parameters.checkQuorum) {
        return fail("readMode: a lease needs checkQuorum, which prevents another leader's election "
                    "while the lease is valid");
    }
    return {};
}

} // namespace

Result<std::map<NodeId, Entries>> parseLogs(std::string_view text, std::uint32_t nodes)
{
    std::map<NodeId, Entries> logs;
    for (const auto part : split(text, ';')) {
        const auto colon = part.find(':');
        const auto name = part.substr(0, colon);
        const auto id =
            name.starts_with('n') ? number<std::uint32_t>(name.substr(1)).value_or(0) : 0;
        if (colon == std::string_view::npos || id == 0 || id > nodes) {
            return fail(fmt::format("logs: expected a node from n1 to n{} and a colon, found '{}'",
                                    nodes, part));
        }
        auto log = parseLog(part.substr(colon + 1));
        if (!log) {
            return log.error();
        }
        if (!logs.emplace(NodeId(id), std::move(*log)).second) {
            return fail(fmt::format("logs: {} is given twice", name));
        }
    }
    for (auto a = logs.begin(); a != logs.end(); ++a) {
        for (auto b = std::next(a); b != logs.end(); ++b) {
            if (const auto index = mismatch(a->second, b->second)) {
                return fail(
                    fmt::format("logs: n{} and n{} have the same term at index {} but differ at or "
                                "before that index, which is impossible in Raft (log matching)",
                                a->first.value, b->first.value, *index));
            }
        }
    }
    return logs;
}

Result<void> validate(const Parameters& parameters)
{
    if (auto result = validateTimes(parameters); !result) {
        return result;
    }
    const auto logs = parseLogs(parameters.logs, parameters.nodes);
    return logs ? Result<void>() : Result<void>(logs.error());
}

} // namespace lightcone::protocols::raft
