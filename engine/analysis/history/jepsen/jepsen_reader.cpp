#include "engine/analysis/history/jepsen/action_names.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/analysis/history/jepsen/jepsen_keys.h"
#include "engine/analysis/history/jepsen/jepsen_pairing.h"
#include "engine/trace/parsed_number.h"

#include <charconv>
#include <map>
#include <utility>

namespace lightcone::analysis::history {

namespace {

using edn::Kind;
using edn::Value;

std::optional<std::int64_t> integer(const Value* value)
{
    const bool isInteger = value != nullptr && value->kind == Kind::Integer;
    return isInteger ? trace::parsedNumber<std::int64_t>(value->text) : std::nullopt;
}

/// Returns the value as a timestamp, or NaN if it is not a number.
double timeOf(const Value* value)
{
    auto time = FileTimestamps().began;
    if (value != nullptr && (value->kind == Kind::Integer || value->kind == Kind::Real)) {
        std::from_chars(value->text.data(), value->text.data() + value->text.size(), time);
    }
    return time;
}

/// Returns whether the value is a keyword, a symbol or a string. JSON uses strings for keywords.
bool isWord(const Value* value)
{
    return value != nullptr
        && (value->kind == Kind::Keyword || value->kind == Kind::Text
            || value->kind == Kind::Symbol);
}

/// Converts the entries of a file to the operations of a History.
class HistoryBuilder
{
public:
    Result<bool> take(JepsenEntry& entry)
    {
        const auto client = clientOf(entry);
        if (!client) {
            return client.error();
        }
        if (*client && entry.type != Type::Other && !isWord(entry.map.find("f"))) {
            return entry.errorHere("expected :f with a keyword in an operation's map");
        }
        const auto paired = *client ? m_pairing.addEntry(entry) : JepsenPairing::Paired();
        if (!paired) {
            return paired.error();
        }
        if (*paired == nullptr) {
            m_history.addNemesisEvent(instantOf(entry), edn::toText(entry.map));
            return true;
        }
        return entry.type == Type::Invoke ? invoke((*paired)->invocation, **client)
                                          : end(**paired, entry);
    }

    Result<History> finish(std::vector<FileTimestamps>* times)
    {
        if (const auto keyed = m_keys.resolveKeys(m_history); !keyed) {
            return keyed.error();
        }
        if (times != nullptr) {
            *times = std::move(m_times);
        }
        return std::move(m_history);
    }

private:
    using Type = JepsenEntry::Type;

    static Instant instantOf(const JepsenEntry& entry)
    {
        return Instant(Duration(integer(entry.map.find("time")).value_or(0)));
    }

    /// Returns the number of the entry's client process. Returns nullopt for the nemesis, and for a
    /// process that is named by a keyword and has not invoked any operation.
    Result<std::optional<std::uint64_t>> clientOf(const JepsenEntry& entry)
    {
        using Client = std::optional<std::uint64_t>;
        const auto* given = entry.map.find("process");
        if (given == nullptr) {
            return entry.errorHere("expected :process in an operation's map");
        }
        const auto& process = *given;
        if (const auto number = integer(given); number && *number >= 0) {
            return Client(static_cast<std::uint64_t>(*number));
        }
        if (process.kind == Kind::Integer || process.kind == Kind::Nil) {
            const std::string what = process.kind == Kind::Nil ? "or name" : "from 0";
            return fail("expected a process number " + what + ", found " + entry.process,
                        process.line, process.column);
        }
        if (entry.isOfNemesis()) {
            return Client();
        }
        if (const auto known = m_names.find(entry.process); known != m_names.end()) {
            return Client(known->second);
        }
        const bool begins =
            entry.type == Type::Invoke && actionOf(entry.fieldText("f")) != Action::Other;
        if (process.kind != Kind::Text && !begins) {
            return Client();
        }
        const auto number = firstNamed + m_names.size();
        m_history.nameProcess(number, entry.process);
        m_names.emplace(entry.process, number);
        return Client(number);
    }

    Result<bool> invoke(const JepsenEntry& entry, std::uint64_t process)
    {
        Operation operation;
        operation.process = process;
        operation.name = entry.fieldText("f");
        operation.action = actionOf(operation.name);
        operation.at = instantOf(entry);
        operation.line = entry.map.line;
        if (const auto asked = m_keys.readArguments(operation, entry.map); !asked) {
            return asked.error();
        }
        m_times.push_back({.began = timeOf(entry.map.find("time"))});
        m_history.invoke(std::move(operation));
        return true;
    }

    Result<bool> end(const JepsenOperation& paired, const JepsenEntry& entry)
    {
        const auto& map = entry.map;
        const auto place = paired.index;
        auto& operation = m_history.operation(place);
        operation.lineEnded = map.line;
        m_times[place].ended = timeOf(map.find("time"));
        const auto* error = map.find("error");
        operation.error = error != nullptr ? edn::toText(*error) : "";
        const auto* found = map.find("found");
        const bool answered = entry.type == Type::Ok;
        const bool missed = entry.type == Type::Fail && error != nullptr
            && (operation.action == Action::Cas || operation.action == Action::Delete)
            && (error->isKeyword("mismatch") || error->isKeyword("not-found"));
        if (auto fits = answered || missed ? paired.checkCompletion(entry) : Result<void>();
            !fits) {
            return fits.error();
        }
        if (missed && (found != nullptr || error->isKeyword("not-found"))) {
            m_history.endMismatched(place, instantOf(entry), datumOf(found));
        } else {
            m_history.end(place, entry.ending(), instantOf(entry),
                          answered ? m_keys.readResult(operation, place, map.find("value"))
                                   : Datum());
        }
        return true;
    }

    /// The first number for named processes. It is larger than any process number in a history.
    static constexpr std::uint64_t firstNamed = std::uint64_t{1} << 63U;

    JepsenKeys m_keys;
    History m_history;
    std::vector<FileTimestamps> m_times; ///< by operation
    JepsenPairing m_pairing;
    std::map<std::string, std::uint64_t> m_names;
};

} // namespace

Result<History> readJepsen(describe::TextSource source, std::vector<FileTimestamps>* times)
{
    HistoryBuilder builder;
    const auto read =
        readEntries(std::move(source), [&](auto& entry) { return builder.take(entry); });
    return read ? builder.finish(times) : read.error();
}

Result<History> readJepsen(std::string_view text)
{
    return readJepsen(describe::TextSource::of(text));
}

} // namespace lightcone::analysis::history
