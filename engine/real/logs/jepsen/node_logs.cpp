#include "engine/real/logs/etcd/etcd.h"
#include "engine/real/logs/hashicorp/hashicorp.h"
#include "engine/real/logs/jepsen/jepsen_import.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;

/// The max time before and after its operations in which a test sets up its nodes and fetches their
/// logs.
constexpr Duration setUpTime = 7min;

/// Reads a log of unknown format. Recognises only a timestamp near the start of a line, and typical
/// crash messages.
bool readAnyLines(MemberLogImporter& log)
{
    constexpr std::array<std::string_view, 5> fatalParts{
        "ASSERTION FAILED", "Assertion failed", "Check failed: ", " PANIC: ", " panicked at "};
    const auto read = [&](const TextLine& given, MemberLine& line) {
        line.stamp = given.stamp ? given.stamp : findTimestamp(given.text);
        line.text = given.text;
        const bool follows =
            !log.lines().empty() && log.lines().back().location.input == line.location.input;
        const bool isIndented = given.whole.starts_with(' ') || given.whole.starts_with('\t');
        if (isFatalLine(given.text) || std::ranges::any_of(fatalParts, [&](auto part) {
                return containsText(given.text, part);
            })) {
            line.meaning = &log.newMeaning();
            line.meaning->facts.clue = ElectionClue::Fatal;
            return true;
        }
        // A Python traceback gets its own event: it is worth showing, even though the program may
        // have survived it.
        return line.stamp || !follows || given.text.starts_with("Traceback")
            || !(isIndented || isContinuationLine(given.text));
    };
    return log.read([](std::string_view) { return std::size_t{0}; }, read);
}

/// Shifts a file's timestamps to the time zone of the history. Returns false if they do not fit the
/// time of the test.
bool alignWith(const JepsenEventIndex& marks, std::span<MemberLine* const> lines)
{
    std::vector<Timestamp> last;
    for (auto line = lines.rbegin(); line != lines.rend() && last.size() < 2; ++line) {
        if (const auto& own = (*line)->stamp) {
            last.push_back(*own);
        }
    }
    if (!marks.span || last.empty()) {
        return false;
    }
    // The last line may come from another program with another clock. If its time is an outlier,
    // use the timestamp before it.
    const bool fitsBefore = last.back().time >= marks.span->first - setUpTime
        && last.back().time <= marks.span->second + setUpTime;
    const bool isOdd =
        abs(last.front().time - last.back().time) > marks.span->second - marks.span->first;
    const auto stamp = fitsBefore && isOdd ? last.back() : last.front();
    if (stamp.since != Timestamp::Origin::Epoch) {
        return stamp.since != Timestamp::Origin::Anything;
    }
    const auto early = marks.span->first - setUpTime - stamp.time;
    const auto late = stamp.time - marks.span->second - setUpTime;
    const Duration zone = early > Duration() || late > Duration()
        ? std::chrono::round<QuarterHours>(marks.span->second - stamp.time)
        : QuarterHours();
    for (auto* line : lines) {
        if (line->stamp) {
            line->stamp->time += zone;
        }
    }
    return abs(zone) <= 26h;
}

/// Aligns each log file with the history. Of a file whose times do not fit, keeps only crashes and
/// tracebacks.
void alignLinesWithHistory(MemberLogImporter& log, const JepsenEventIndex& marks,
                           RunBuilder& builder)
{
    std::map<std::uint32_t, std::vector<MemberLine*>> files;
    for (auto& line : log.lines()) {
        files[line.location.input].push_back(&line);
    }
    std::vector<std::string_view> unplaced;
    for (const auto& [input, lines] : files) {
        if (alignWith(marks, lines)) {
            continue;
        }
        for (auto* line : lines) {
            const bool ends =
                line->clue() == ElectionClue::Fatal || line->text.starts_with("Traceback");
            line->stamp.reset();
            line->lines = ends ? line->lines : 0;
        }
        unplaced.push_back(log.job().inputs[input].name);
    }
    if (!unplaced.empty()) {
        builder.report().remarks.push_back(fmt::format(
            "The times of {}{} do not fit the history, so only crashes are shown, at the end.",
            unplaced.front(), unplaced.size() > 1 ? ", …" : ""));
    }
    std::erase_if(log.lines(), [](const MemberLine& line) { return line.lines == 0; });
}

} // namespace

bool addNodeLogLines(const ImportJob& job, const JepsenFiles& files, const JepsenEventIndex& marks,
                     RunBuilder& builder)
{
    constexpr std::array readers{readEtcdLines, readHashicorpLines, readAnyLines};
    std::array<std::vector<std::uint32_t>, readers.size()> inputs;
    for (const auto& each : files.nodeLogs) {
        const auto& input = job.inputs[each.first];
        inputs
            .at(recogniseEtcd(input) == FormatMatch::Sure            ? 0
                    : recogniseHashicorp(input) == FormatMatch::Sure ? 1
                                                                     : 2)
            .push_back(each.first);
        builder.report().files.push_back(input.name);
    }
    for (std::size_t i = 0; i < readers.size(); ++i) {
        if (inputs.at(i).empty()) {
            continue;
        }
        MemberLogImporter log(job, inputs.at(i));
        if (!readers.at(i)(log)) {
            return false;
        }
        alignLinesWithHistory(log, marks, builder);
        log.addTo(builder, files.nodeLogs);
        builder.mergeFilesByTime();
        // Do not check Raft's rules, because a test wipes and replaces nodes. The verdict comes
        // from the history alone.
        builder.raftOptions().rules = RaftRuleSet::None;
    }
    return true;
}

} // namespace lightcone::real::logs
