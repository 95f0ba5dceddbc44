#include "engine/analysis/history/jepsen/jepsen_log.h"
#include "engine/analysis/history/jepsen/jepsen_pairing.h"
#include "engine/core/ascii.h"
#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/jepsen/jepsen_story.h"
#include "engine/real/logs/members/sentence.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace edn = analysis::history::edn;

namespace {

using EntryType = analysis::history::JepsenEntry::Type;

/// What is drawn of an entry. All are read before the first is drawn, so it is kept small.
struct DrawnEntry
{
    std::uint32_t line = 0;
    std::uint32_t lastLine = 0;
    EntryType type = EntryType::Other;
    std::string process{};
    std::string name{}; ///< the function of an invocation, or the type of a completion
    std::optional<std::string> value{};
    std::string error{};
    std::optional<Stamp> stamp{};
    std::unique_ptr<edn::Value> ofNemesis{};
    std::optional<std::size_t> operation{}; ///< the one that it begins or ends
    std::uint64_t position = 0;
};

std::vector<DrawnEntry> drawnEntriesOf(std::string_view text, JepsenForm form,
                                       const Progress& progress)
{
    std::vector<DrawnEntry> entries;
    analysis::history::JepsenPairing pairing;
    const auto take = [&](analysis::history::JepsenEntry& entry, std::size_t lastLine) {
        const auto word = [&](std::string_view key) {
            const auto* value = entry.map.find(key);
            return value == nullptr       ? ""
                : value->children.empty() ? value->text
                                          : edn::toText(*value);
        };
        DrawnEntry drawn{static_cast<std::uint32_t>(entry.map.line),
                         static_cast<std::uint32_t>(lastLine), entry.type, word("process"),
                         word(entry.type == EntryType::Invoke ? "f" : "type")};
        drawn.error = word("error");
        drawn.stamp = readStamp(entry.fieldText("time"), Duration(1));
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
    analysis::history::salvageEntries(text, form == JepsenForm::Maps, take);
    return entries;
}

/// The number of Jepsen's threads. After `:info` a thread goes on as a process whose number is
/// higher by that many. 0 if the processes do not fit any number.
std::uint64_t jepsenThreadsOf(const std::vector<DrawnEntry>& entries)
{
    std::map<std::uint64_t, std::pair<std::size_t, std::size_t>> lives; // first and last entry
    std::set<std::uint64_t> retired;
    Scan scan;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (scan(entries[i].process, "%d") && scan.rest().empty()) {
            lives.try_emplace(scan.number(0), i, i).first->second.second = i;
            if (entries[i].type == EntryType::Info) {
                retired.insert(scan.number(0));
            }
        }
    }
    for (std::uint64_t threads = 1; threads <= limits::lanes && !retired.empty(); ++threads) {
        std::map<std::uint64_t, std::uint64_t> before; // by thread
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
    JepsenWriter(Builder& builder, JepsenMarks& marks, std::uint64_t threads)
        : m_builder(builder)
        , m_marks(marks)
        , m_nemesis(builder)
        , m_threads(threads)
    {
    }

    /// False if it is neither a beginning nor an end.
    bool tell(const DrawnEntry& entry, Line line)
    {
        line.stamp = entry.stamp ? entry.stamp : line.stamp;
        if (entry.ofNemesis) {
            keepOrder(m_nemesis.tell(*entry.ofNemesis, line), line);
            return true;
        }
        if (entry.type == EntryType::Other) {
            return false;
        }
        Scan scan;
        const bool folds = m_threads != 0 && scan(entry.process, "%d") && scan.rest().empty();
        line.node =
            m_builder.client(folds ? fmt::format("p{}", scan.number(0) % m_threads)
                                   : (scan(entry.process, "%d") ? "p" : "") + entry.process);
        Mark mark;
        if (entry.type == EntryType::Invoke) {
            mark = m_builder.request(line, {}, contentOf(entry));
            m_marks.operations.emplace_back(mark, Mark());
        } else if (entry.operation) {
            using enum node::Answer;
            auto& operation = m_marks.operations[*entry.operation];
            const auto answer = entry.type == EntryType::Ok ? Done
                : entry.type == EntryType::Fail             ? Refused
                                                            : Unknown;
            mark = operation.second =
                m_builder.reply(line, operation.first, answer, contentOf(entry));
        } else {
            mark = m_builder.note(line);
        }
        m_marks.events.emplace_hint(m_marks.events.end(), entry.position, mark);
        keepOrder(mark, line);
        return true;
    }

private:
    /// `:f :read` is a Read, and it is answered by an Ok, a Fail or an Info.
    Content contentOf(const DrawnEntry& entry)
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

    /// Times are taken a little before their lines are written. The lines are right.
    void keepOrder(Mark mark, const Line& line)
    {
        if (line.stamp && m_latest && line.stamp->time < m_latestTime) {
            m_builder.cause(m_latest, mark);
        } else if (line.stamp) {
            m_latest = mark;
            m_latestTime = line.stamp->time;
        }
    }

    Builder& m_builder;
    JepsenMarks& m_marks;
    Nemesis m_nemesis;
    std::uint64_t m_threads;
    Mark m_latest;
    Duration m_latestTime{};
};

/// A line of jepsen.log, or of the console. Without a stamp it continues the one before it.
Line splitJepsenLogLine(std::string_view text, std::string_view& node)
{
    Line line{.text = text};
    Scan scan;
    std::string_view thread;
    if (auto rest = text; (line.stamp = takeStamp(rest))) {
        if (scan(textAfter(rest, "\t"), "%s\t[%s] ")) {
            line = {.stamp = line.stamp, .text = scan.rest(), .topic = scan.word(0)};
            thread = scan.word(1);
        }
    } else if (scan(text, "%s [%s] ") && (line.stamp = readStamp(scan.word(1)))) {
        line.topic = scan.word(0);
        line.text = hasPart(scan.rest(), " - ") ? textAfter(scan.rest(), " - ") : scan.rest();
        thread = scan.rest().substr(0, scan.rest().find(" - "));
    }
    node = takePrefix(thread, "jepsen node ") ? thread : "jepsen";
    return line;
}

/// A history counts from the test's start. Its first invocation also stands in jepsen.log, with the
/// time of day that the nodes' logs have.
void moveToTimeOfDay(std::vector<DrawnEntry>& entries, std::string_view log)
{
    const auto first = std::ranges::find(entries, EntryType::Invoke, &DrawnEntry::type);
    std::optional<Stamp> logged;
    anyLineWith(log, ":invoke", [&](const TextLine& given) {
        std::string_view node;
        const auto line = splitJepsenLogLine(given.text, node);
        logged = node == "jepsen" && !hasPart(line.text, ":type") ? line.stamp : std::nullopt;
        return logged.has_value();
    });
    if (first == entries.end() || !first->stamp || !logged
        || logged->since != Stamp::Since::Epoch) {
        return;
    }
    const auto offset = logged->time - first->stamp->time;
    for (auto& entry : entries) {
        if (entry.stamp) {
            entry.stamp =
                Stamp{entry.stamp->time + offset, entry.stamp->grain, Stamp::Since::Epoch};
        }
    }
}

void widenSpan(JepsenMarks& marks, const std::optional<Stamp>& stamp)
{
    if (stamp && stamp->since == Stamp::Since::Epoch) {
        marks.span = {marks.span ? marks.span->first : stamp->time, stamp->time};
    }
}

} // namespace

JepsenForm jepsenFormOf(const Input& input)
{
    const auto head = input.head();
    if (const auto first = analysis::history::firstEntryOf(head);
        first && first->type != EntryType::Other && first->map.find("process") != nullptr) {
        return JepsenForm::Maps;
    }
    if (analysis::history::JepsenLog::hasLoggerLine(head)
        && (hasPart(head, "] jepsen.") || hasPart(head, " - jepsen."))) {
        return JepsenForm::Log;
    }
    analysis::history::JepsenLog table(describe::TextSource::of(head));
    const auto row = table.next();
    return row && *row && (*row)->find("f") != nullptr ? JepsenForm::Table : JepsenForm::None;
}

std::optional<JepsenMarks> tellJepsenHistory(const Job& job, const JepsenFiles& files,
                                             Builder& builder)
{
    const auto& input = job.inputs[files.history];
    const auto form = jepsenFormOf(input);
    JepsenMarks marks{input.text};
    auto entries = drawnEntriesOf(input.text, form, job.progress);
    if (form == JepsenForm::Maps && files.log && !files.nodeLogs.empty()) {
        moveToTimeOfDay(entries, job.inputs[*files.log].text);
    }
    JepsenWriter telling(builder, marks, jepsenThreadsOf(entries));
    auto entry = entries.begin();
    std::uint32_t covered = 0;
    std::size_t count = 0;
    Mark note;
    Lines lines(input.text);
    for (TextLine given; !builder.failed() && lines.next(given);) {
        if (count++ % 4096 == 0 && !job.goesOn(files.history, lines.offset())) {
            return std::nullopt;
        }
        std::string_view node;
        auto line = form == JepsenForm::Log ? splitJepsenLogLine(given.text, node)
                                            : Line{.text = given.text};
        line.location = {files.history, given.number};
        widenSpan(marks, line.stamp);
        const bool lacksEnd = given.cut && form != JepsenForm::Maps && marks.operations.size() > 1;
        for (; entry != entries.end() && entry->line <= given.number && !lacksEnd; ++entry) {
            const bool alone =
                std::next(entry) == entries.end() || std::next(entry)->line != entry->line;
            line.text = alone && covered != given.number ? line.text : std::string_view();
            line.topic = {};
            widenSpan(marks, entry->stamp);
            covered = telling.tell(*entry, line) ? entry->lastLine : covered;
            note = {};
        }
        if (given.number <= covered
            || given.text.find_first_not_of("[](){}, \t") == std::string::npos
            || (form == JepsenForm::Maps && withoutIndent(given.text).starts_with(';'))) {
            builder.understood();
        } else if (form == JepsenForm::Log && line.stamp) {
            line.node = builder.node(node);
            note = builder.note(line);
            builder.understood();
        } else if (note) {
            builder.extend(note, given.text);
            builder.understood();
        } else {
            builder.notUnderstood(line.location, given.whole);
        }
        if (given.cut && given.number > covered) {
            marks.text = marks.text.substr(0, marks.text.rfind('\n') + 1);
        }
    }
    return marks;
}

} // namespace lightcone::real::logs
