#include "engine/analysis/history/jepsen/jepsen_log.h"
#include "engine/analysis/history/jepsen/jepsen_pairing.h"
#include "engine/core/ascii.h"
#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/jepsen/jepsen_import.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace edn = analysis::history::edn;

namespace {

using EntryType = analysis::history::JepsenEntry::Type;

/// The parts of a history entry that are displayed. The struct is kept small, because all entries
/// are read before the first event is added.
struct CompactHistoryEntry
{
    std::uint32_t line = 0;
    std::uint32_t lastLine = 0;
    EntryType type = EntryType::Other;
    std::string process{};
    std::string name{}; ///< the `:f` of an invocation, or the `:type` of a completion
    std::optional<std::string> value{};
    std::string error{};
    std::optional<Timestamp> stamp{};
    std::unique_ptr<edn::Value> ofNemesis{};
    std::optional<std::size_t> operation{}; ///< the operation that this entry begins or ends
    std::uint64_t position = 0;
    bool isMismatch = false; ///< true if a compare-and-swap found another value, or no value
};

/// Returns true if the error means that a compare-and-swap found another value. Jepsen records that
/// as `:fail`, although the system responded normally. Other errors, such as a missing leader, mean
/// that the system did not compare the values.
bool isMismatchError(std::string_view error)
{
    thread_local auto mismatch =
        Pattern::compile(R"((?i)^(?:nil|2[02]|)$|^\[2[02]\b|mismatch|precondition|compar|\bcas\b|)"
                         R"(\bexpected|(?:^:?|key\W)not\Wfound|not\Wexist|bad\W?version)",
                         Pattern::Anchors::Text)
            .value();
    return mismatch.search(error);
}

std::vector<CompactHistoryEntry> drawnEntriesOf(std::string_view text, JepsenFileFormat form,
                                                const Progress& progress)
{
    std::vector<CompactHistoryEntry> entries;
    analysis::history::JepsenPairing pairing;
    const auto take = [&](analysis::history::JepsenEntry& entry, std::size_t lastLine) {
        const auto word = [&](std::string_view key) {
            const auto* value = entry.map.find(key);
            return value == nullptr       ? ""
                : value->children.empty() ? value->text
                                          : edn::toText(*value);
        };
        CompactHistoryEntry drawn{static_cast<std::uint32_t>(entry.map.line),
                                  static_cast<std::uint32_t>(lastLine), entry.type, word("process"),
                                  word(entry.type == EntryType::Invoke ? "f" : "type")};
        drawn.error = word("error");
        drawn.isMismatch = entry.type == EntryType::Fail && isMismatchError(drawn.error)
            && (word("f") == "cas" || word("f") == "compare-and-set");
        drawn.stamp = parseTimestamp(entry.fieldText("time"), Duration(1));
        if (entry.isOfNemesis()) {
            drawn.ofNemesis = std::make_unique<edn::Value>(std::move(entry.map));
        } else {
            const auto* value = entry.map.find("value");
            if (value != nullptr && value->kind != edn::Kind::Nil) {
                drawn.value = edn::toText(*value);
            }
            if (const auto* operation = pairing.addEntryUnchecked(entry)) {
                drawn.operation = operation->index;
            }
            drawn.position = pairing.position();
        }
        entries.push_back(std::move(drawn));
        return entries.size() < limits::events
            && (entries.size() % 4096 != 0 || !progress.cancelled());
    };
    analysis::history::salvageEntries(text, form == JepsenFileFormat::Maps, take);
    return entries;
}

/// Infers the number N of Jepsen's client threads. After an `:info` result, a thread continues with
/// its process number increased by N. Returns 0 if no N fits the processes, or if no result is
/// `:info`.
std::uint64_t jepsenThreadsOf(const std::vector<CompactHistoryEntry>& entries)
{
    // The indices of the first and last entry of each process.
    std::map<std::uint64_t, std::pair<std::size_t, std::size_t>> lives;
    std::set<std::uint64_t> retired;
    FormatScanner scan;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (scan(entries[i].process, "%d") && scan.rest().empty()) {
            lives.try_emplace(scan.number(0), i, i).first->second.second = i;
            if (entries[i].type == EntryType::Info) {
                retired.insert(scan.number(0));
            }
        }
    }
    for (std::uint64_t threads = 1; threads <= limits::lanes && !retired.empty(); ++threads) {
        std::map<std::uint64_t, std::uint64_t> before; // the latest process of each thread
        const auto follows = [&](const auto& life) {
            const auto [known, isNew] = before.try_emplace(life.first % threads, life.first);
            const auto other = std::exchange(known->second, life.first);
            return isNew || (retired.contains(other) && lives.at(other).second < life.second.first);
        };
        if (std::ranges::all_of(lives, follows)) {
            return threads;
        }
    }
    return 0;
}

class JepsenWriter
{
public:
    JepsenWriter(RunBuilder& builder, JepsenEventIndex& marks, std::uint64_t threads)
        : m_builder(builder)
        , m_marks(marks)
        , m_nemesis(builder)
        , m_threads(threads)
    {
    }

    /// Adds the entry's event. Returns false if a client's entry is neither an invocation nor a
    /// completion.
    bool addEntry(const CompactHistoryEntry& entry, EventLine line)
    {
        line.stamp = entry.stamp ? entry.stamp : line.stamp;
        if (entry.ofNemesis) {
            keepOrder(m_nemesis.addOperation(*entry.ofNemesis, line), line);
            return true;
        }
        if (entry.type == EntryType::Other) {
            return false;
        }
        FormatScanner scan;
        const bool folds = m_threads != 0 && scan(entry.process, "%d") && scan.rest().empty();
        line.node =
            m_builder.client(folds ? fmt::format("p{}", scan.number(0) % m_threads)
                                   : (scan(entry.process, "%d") ? "p" : "") + entry.process);
        EventRef eventRef;
        if (entry.type == EntryType::Invoke) {
            eventRef = m_builder.request(line, {}, contentOf(entry));
            m_marks.operations.emplace_back(eventRef, EventRef());
        } else if (entry.operation) {
            using enum node::Answer;
            auto& operation = m_marks.operations[*entry.operation];
            const auto answer = entry.type == EntryType::Ok || entry.isMismatch ? Done
                : entry.type == EntryType::Fail                                 ? Refused
                                                                                : Unknown;
            eventRef = operation.second =
                m_builder.reply(line, operation.first, answer, contentOf(entry));
        } else {
            eventRef = m_builder.addNote(line);
        }
        m_marks.events.emplace_hint(m_marks.events.end(), entry.position, eventRef);
        keepOrder(eventRef, line);
        return true;
    }

private:
    /// Builds the body of a request or reply. For example, `:f :read` becomes a request named Read,
    /// and its reply is named Ok, Fail or Info.
    ContentId contentOf(const CompactHistoryEntry& entry)
    {
        std::string name;
        bool capital = true;
        for (const char c : entry.name) {
            const bool letter = ascii::isAlnum(c);
            name += letter ? std::string(1, capital ? ascii::toUpper(c) : c) : "";
            capital = !letter;
        }
        std::vector<Field> fields;
        if (entry.value && (entry.type == EntryType::Invoke || entry.type == EntryType::Ok)) {
            fields.push_back({"value", std::string_view(*entry.value)});
        }
        if (!entry.error.empty()) {
            fields.push_back({"error", std::string_view(entry.error)});
        }
        return m_builder.content(name.empty() ? "Txn" : name, fields);
    }

    /// Keeps events in the order of their lines if the timestamps disagree. Jepsen takes a
    /// timestamp shortly before it writes the line, so the line order is the true order.
    void keepOrder(EventRef eventRef, const EventLine& line)
    {
        if (line.stamp && m_latest && line.stamp->time < m_latestTime) {
            m_builder.addCause(m_latest, eventRef);
        } else if (line.stamp) {
            m_latest = eventRef;
            m_latestTime = line.stamp->time;
        }
    }

    RunBuilder& m_builder;
    JepsenEventIndex& m_marks;
    NemesisImporter m_nemesis;
    std::uint64_t m_threads;
    EventRef m_latest;
    Duration m_latestTime{};
};

/// Splits a line of jepsen.log or of Jepsen's console output. A line without a timestamp continues
/// the previous line.
EventLine splitJepsenLogLine(std::string_view text, std::string_view& node)
{
    EventLine line{.text = text};
    FormatScanner scan;
    std::string_view thread;
    if (auto rest = text; (line.stamp = takeTimestamp(rest))) {
        if (scan(textAfter(rest, "\t"), "%s\t[%s] ")) {
            line = {.stamp = line.stamp, .text = scan.rest(), .topic = scan.field(0)};
            thread = scan.field(1);
        }
    } else if (scan(text, "%s [%s] ") && (line.stamp = parseTimestamp(scan.field(1)))) {
        line.topic = scan.field(0);
        line.text = containsText(scan.rest(), " - ") ? textAfter(scan.rest(), " - ") : scan.rest();
        thread = scan.rest().substr(0, scan.rest().find(" - "));
    }
    node = takePrefix(thread, "jepsen node ") ? thread : "jepsen";
    return line;
}

/// Converts the history's times, which count from the test's start, to wall-clock times as in the
/// nodes' logs. The offset comes from the first invocation, which jepsen.log also records with its
/// wall-clock time.
void moveToTimeOfDay(std::vector<CompactHistoryEntry>& entries, std::string_view log)
{
    const auto first = std::ranges::find(entries, EntryType::Invoke, &CompactHistoryEntry::type);
    std::optional<Timestamp> logged;
    anyLineWith(log, ":invoke", [&](const TextLine& given) {
        std::string_view node;
        const auto line = splitJepsenLogLine(given.text, node);
        logged = node == "jepsen" && !containsText(line.text, ":type") ? line.stamp : std::nullopt;
        return logged.has_value();
    });
    if (first == entries.end() || !first->stamp || !logged
        || logged->since != Timestamp::Origin::Epoch) {
        return;
    }
    const auto offset = logged->time - first->stamp->time;
    for (auto& entry : entries) {
        if (entry.stamp) {
            entry.stamp = Timestamp{entry.stamp->time + offset, entry.stamp->resolution,
                                    Timestamp::Origin::Epoch};
        }
    }
}

void widenSpan(JepsenEventIndex& marks, const std::optional<Timestamp>& stamp)
{
    if (stamp && stamp->since == Timestamp::Origin::Epoch) {
        marks.span = {marks.span ? marks.span->first : stamp->time, stamp->time};
    }
}

} // namespace

JepsenFileFormat jepsenFormatOf(const InputFile& input)
{
    const auto head = input.head();
    if (const auto first = analysis::history::firstEntryOf(head);
        first && first->type != EntryType::Other && first->map.find("process") != nullptr) {
        return JepsenFileFormat::Maps;
    }
    if (analysis::history::JepsenLog::hasLoggerLine(head)
        && (containsText(head, "] jepsen.") || containsText(head, " - jepsen."))) {
        return JepsenFileFormat::Log;
    }
    analysis::history::JepsenLog table(describe::TextSource::of(head));
    const auto row = table.next();
    return row && *row && (*row)->find("f") != nullptr ? JepsenFileFormat::Table
                                                       : JepsenFileFormat::None;
}

std::optional<JepsenEventIndex> addJepsenHistory(const ImportJob& job, const JepsenFiles& files,
                                                 RunBuilder& builder)
{
    const auto& input = job.inputs[files.history];
    const auto form = jepsenFormatOf(input);
    JepsenEventIndex marks{input.text};
    auto entries = drawnEntriesOf(input.text, form, job.progress);
    if (form == JepsenFileFormat::Maps && files.log && !files.nodeLogs.empty()) {
        moveToTimeOfDay(entries, job.inputs[*files.log].text);
    }
    JepsenWriter telling(builder, marks, jepsenThreadsOf(entries));
    auto entry = entries.begin();
    std::uint32_t covered = 0;
    std::size_t count = 0;
    EventRef note;
    LineIterator lines(input.text);
    for (TextLine given; !builder.failed() && lines.next(given);) {
        if (count++ % 4096 == 0 && !job.reportProgress(files.history, lines.offset())) {
            return std::nullopt;
        }
        std::string_view node;
        auto line = form == JepsenFileFormat::Log ? splitJepsenLogLine(given.text, node)
                                                  : EventLine{.text = given.text};
        line.location = {files.history, given.number};
        widenSpan(marks, line.stamp);
        const bool lacksEnd =
            given.isTruncated && form != JepsenFileFormat::Maps && marks.operations.size() > 1;
        for (; entry != entries.end() && entry->line <= given.number && !lacksEnd; ++entry) {
            const bool alone =
                std::next(entry) == entries.end() || std::next(entry)->line != entry->line;
            line.text = alone && covered != given.number ? line.text : std::string_view();
            line.topic = {};
            widenSpan(marks, entry->stamp);
            covered = telling.addEntry(*entry, line) ? entry->lastLine : covered;
            note = {};
        }
        if (given.number <= covered
            || given.text.find_first_not_of("[](){}, \t") == std::string::npos
            || (form == JepsenFileFormat::Maps && withoutIndent(given.text).starts_with(';'))) {
            builder.countParsed();
        } else if (form == JepsenFileFormat::Log && line.stamp) {
            line.node = builder.node(node);
            note = builder.addNote(line);
            builder.countParsed();
        } else if (note) {
            builder.appendText(note, given.text);
            builder.countParsed();
        } else {
            builder.addUnparsed(line.location, given.whole);
        }
        if (given.isTruncated && given.number > covered) {
            marks.text = marks.text.substr(0, marks.text.rfind('\n') + 1);
        }
    }
    return marks;
}

} // namespace lightcone::real::logs
