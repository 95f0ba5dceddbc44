#include "engine/real/logs/text/text_log.h"

#include "engine/real/logs/import.h"
#include "engine/real/logs/text/inference_sample.h"
#include "engine/real/logs/text/line_event_writer.h"
#include "engine/real/logs/text/run_boundary_finder.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <numeric>
#include <set>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t eventsOfSample = 300;
constexpr std::size_t linesOfSample = 5'000;
constexpr std::size_t maxAbortedSearches = 200;

/// A summary of the first lines of an input.
struct InputSample
{
    std::size_t events = 0;
    std::optional<Timestamp> first{};
    std::set<std::string> nodes{};

    /// The nodes for each source in the line prefixes. Lines without a prefix have the empty
    /// source.
    std::map<std::string, std::set<std::string>, std::less<>> nodesBySource{};
};

InputSample sampleOf(std::string_view text, const Mapping& mapping, LineReader& reader)
{
    InputSample glance;
    LineIterator lines(text);
    ParsedLine line;
    std::string room;
    for (std::size_t i = 0; i < linesOfSample && glance.events < eventsOfSample
         && reader.abortedSearches().first <= maxAbortedSearches && reader.read(lines, line);
         ++i) {
        if (line.kind != ParsedLine::Kind::Event) {
            continue;
        }
        ++glance.events;
        if (!glance.first) {
            glance.first = line.has(MeaningSlot::Time)
                ? parseTimestamp(line[MeaningSlot::Time], mapping.unit)
                : line.line.stamp;
        }
        if (const auto node = laneName(mapping, writerOf(line), room); !node.empty()) {
            glance.nodes.emplace(node);
            glance.nodesBySource[std::string(line.line.source)].emplace(node);
        }
    }
    return glance;
}

/// Returns true for the tests of 6.824's sharded store. They run several Raft groups whose nodes
/// have the same numbers.
bool isTestOfShards(std::string_view name)
{
    constexpr std::array<std::string_view, 7> parts{
        "shard",          "join then leave", "join, and leave", "configuration change",
        ": unreliable 1", ": unreliable 2",  ": unreliable 3"};
    return name.find("Test") != name.npos
        && std::ranges::any_of(parts, [&](auto part) { return name.find(part) != name.npos; });
}

/// Returns true for the tests of 6.824 that kill nodes and start new ones, while the killed nodes
/// still write.
bool isTestOfRestarts(std::string_view name)
{
    constexpr std::array<std::string_view, 5> parts{"persist", "Figure 8", "churn", "crash",
                                                    "restart"};
    return name.find("Test") != name.npos
        && std::ranges::any_of(parts, [&](auto part) { return name.find(part) != name.npos; });
}

/// Reads all inputs with one mapping. The n-th run of every file is merged into one run, unless
/// each file holds a whole cluster.
class TextLogReader
{
public:
    TextLogReader(const ImportJob& job, const Mapping& mapping, LineReader reader)
        : m_job(job)
        , m_mapping(mapping)
        , m_reader(std::move(reader))
        , m_fileNodes(nodesOfFiles(job.inputs))
    {
        for (const auto& input : job.inputs) {
            m_samples.push_back(sampleOf(input.text, mapping, m_reader));
        }
        // The log of a whole cluster may name its nodes only in an election late in the file.
        if (m_samples.size() == 1 && m_samples.front().nodes.empty()
            && m_reader.canFill(MeaningSlot::Node)) {
            m_samples.front().nodes =
                sampleOf(electionLinesOf(job.inputs.front()), mapping, m_reader).nodes;
        }
    }

    Result<std::vector<ImportedRun>> read()
    {
        m_apart = filesAreRuns();
        for (const auto input : orderOfInputs()) {
            if (m_job.inputs[input].inFolder && m_samples[input].events == 0) {
                m_remarks.push_back(fmt::format("{} is left out: its first lines do not fit.",
                                                m_job.inputs[input].name));
            } else if (const auto done = readInput(input); !done) {
                return done.error();
            }
        }
        if (const auto count = m_reader.abortedSearches().first; count > 0) {
            m_remarks.push_back(
                fmt::format("Searches that took too many steps and count as no match: {}.", count));
        }
        return finish();
    }

private:
    /// Returns true if each file holds a whole cluster. That is assumed if a file has several
    /// nodes, and shares a node with an earlier file, as with repeated runs of a test.
    [[nodiscard]] bool filesAreRuns() const
    {
        std::set<std::string> all;
        return !m_mapping.run.empty()
            && std::ranges::any_of(m_samples, [&](const InputSample& glance) {
                   const auto before = all.size();
                   all.insert(glance.nodes.begin(), glance.nodes.end());
                   return glance.nodes.size() > 1 && all.size() < before + glance.nodes.size();
               });
    }

    /// Returns the inputs sorted by their first timestamps, so that a node's log.1 is read before
    /// its log.
    [[nodiscard]] std::vector<std::uint32_t> orderOfInputs() const
    {
        std::vector<std::uint32_t> order(m_samples.size());
        std::iota(order.begin(), order.end(), 0);
        if (!m_apart) {
            std::ranges::stable_sort(order, {}, [&](std::uint32_t input) {
                const auto& first = m_samples[input].first;
                // Break ties by node name, except for files without timestamps that share a clock
                // or have several nodes. Those files keep their given order.
                const bool isFree =
                    first || (!m_mapping.oneClock && m_samples[input].nodes.size() < 2);
                return std::pair(first.value_or(Timestamp{}).time,
                                 isFree ? writerFor(input, {}) : std::string_view());
            });
        }
        return order;
    }

    /// Returns the node to use for a line that names no node. The result is empty if the line
    /// belongs to the whole cluster.
    [[nodiscard]] std::string_view writerFor(std::uint32_t input, std::string_view source) const
    {
        const auto& glance = m_samples[input];
        if (glance.nodes.empty()) {
            return source.empty() ? m_fileNodes[input] : source;
        }
        const auto known = glance.nodesBySource.find(source);
        const bool isOwn = !source.empty() || (m_samples.size() > 1 && !m_apart);
        return isOwn && known != glance.nodesBySource.end() && known->second.size() == 1
            ? std::string_view(*known->second.begin())
            : std::string_view();
    }

    /// Returns true if the file may hold lines of several nodes that cannot be told apart. On one
    /// lane, those lines would seem to contradict each other.
    bool mixesNodes(std::uint32_t input)
    {
        const LineIterator head(m_job.inputs[input].head());
        return m_reader.canFill(MeaningSlot::Node) && m_reader.canFill(MeaningSlot::Term)
            && m_mapping.checksRaft && m_samples[input].nodes.empty() && m_samples[input].events > 0
            && originsOf(m_job.inputs.subspan(input, 1)).empty()
            && (m_samples.size() == 1 || m_reader.nextRun(head));
    }

    /// Returns true if nothing identifies a node in a log with a guessed format. The only lane then
    /// has the file's name, which a user could mistake for a node's name.
    [[nodiscard]] bool hasNoNodes() const
    {
        return m_samples.size() == 1 && m_mapping.name.empty() && m_mapping.rules.empty()
            && m_mapping.fields.empty() && !m_reader.canFill(MeaningSlot::Node)
            && !m_reader.canFill(MeaningSlot::Role) && !m_reader.canFill(MeaningSlot::Term)
            && m_samples.front().nodes.empty() && originsOf(m_job.inputs).empty();
    }

    /// The state of reading one input.
    struct ReadState
    {
        std::uint32_t input = 0;
        std::size_t run = 0;
        bool named = false; ///< true if the line that begins and names the run has been read
        bool begun = false; ///< true if the run has an event from this input
        bool ended = false; ///< true if the next event belongs to the next run
        bool between = false; ///< true between tests, where old nodes may still write
        bool moreRuns = true;
        EventRef last{}; ///< the event that a stack trace belongs to
        std::string_view source{}; ///< the source of the previous line
        std::map<std::string_view, EventRef> lastOfOthers{}; ///< `last` for each other source
        std::string group{}; ///< the Raft group of the previous line
    };

    /// Returns the writer for the current Raft group. The first group of a run uses the run's own
    /// writer.
    LineEventWriter& groupAt(const ReadState& at)
    {
        auto& run = m_runs[at.run];
        if (at.group.empty()
            || m_firstGroups.try_emplace(at.run, at.group).first->second == at.group) {
            return run;
        }
        auto group = m_groups.find({at.run, at.group});
        if (group == m_groups.end()) {
            LineEventWriter events(m_mapping, m_reader,
                                   RunBuilder(titleOf(m_mapping), m_job.inputs));
            group = m_groups.emplace(std::pair(at.run, at.group), std::move(events)).first;
        }
        return group->second;
    }

    void chooseGroup(const ParsedLine& line, ReadState& at) const
    {
        const auto named = std::ranges::find(line.others, m_mapping.groups,
                                             [](const auto& each) { return each.first; });
        const auto group = named != line.others.end() ? named->second.substr(0, 100) : "";
        if (group != at.group) {
            at.group = group;
            at.lastOfOthers.clear();
        }
    }

    /// Turns each Raft group into a separate run, directly after the run that contains the group.
    void separateGroups()
    {
        std::vector<LineEventWriter> all;
        auto group = m_groups.begin();
        for (std::size_t i = 0; i < m_runs.size(); ++i) {
            auto& builder = m_runs[i].builder;
            const auto name = builder.report().name;
            builder.raftOptions().restartsNodes = isTestOfRestarts(name);
            const auto add = [&](LineEventWriter& events, const std::string& number) {
                events.builder.report().name =
                    name + (name.empty() ? "" : ", ") + "group " + number;
            };
            if (const auto first = m_firstGroups.find(i); first != m_firstGroups.end()) {
                add(m_runs[i], first->second);
            } else if (m_mapping.groups.empty() && m_reader.canFill(MeaningSlot::Term)
                       && isTestOfShards(name)) {
                builder.raftOptions() = {RaftRuleSet::None, false};
                builder.report().remarks.emplace_back(
                    "This test runs several Raft groups: mark the group in the mapping to have "
                    "them judged.");
            }
            all.push_back(std::move(m_runs[i]));
            for (; group != m_groups.end() && group->first.first == i; ++group) {
                add(group->second, group->first.second);
                all.push_back(std::move(group->second));
            }
        }
        m_runs = std::move(all);
    }

    /// Finds the next line that names a node, and assigns the lines before it to that node. This is
    /// needed at the start of a file and after unrecognised text.
    void lookAhead(LineIterator lines)
    {
        constexpr std::size_t maxLines = 500;
        ParsedLine line;
        for (std::size_t i = 0; i < maxLines && m_reader.read(lines, line); ++i) {
            if (line.kind == ParsedLine::Kind::Event && line.has(MeaningSlot::Node)) {
                m_nearby[line.line.source] = line[MeaningSlot::Node];
                return;
            }
            if (line.kind == ParsedLine::Kind::NotUnderstood
                && !isContinuationLine(line.line.text)) {
                return;
            }
        }
    }

    std::string_view nearbyWriter(const ParsedLine& line, std::uint32_t input)
    {
        if (!m_mapping.nearbyNodes) {
            return writerFor(input, line.line.source);
        }
        auto& node = m_nearby[line.line.source];
        node = line.has(MeaningSlot::Node) ? line[MeaningSlot::Node] : node;
        return node.empty() ? writerFor(input, line.line.source) : node;
    }

    LineEventWriter& runAt(const ReadState& at)
    {
        while (m_runs.size() <= at.run) {
            m_runs.emplace_back(m_mapping, m_reader, RunBuilder(titleOf(m_mapping), m_job.inputs));
            if (m_runs.size() > 1 && !m_mapping.end.empty()) {
                m_runs.back().continueAfter(m_runs[m_runs.size() - 2]);
            }
            m_runs.back().builder.report().name = m_apart ? m_job.inputs[at.input].fileName() : "";
        }
        return groupAt(at);
    }

    void beginRun(const ParsedLine& line, ReadState& at)
    {
        if (at.ended || at.named || (at.begun && m_mapping.end.empty())) {
            ++at.run;
        }
        at = {.input = at.input, .run = at.run, .named = true};
        auto& name = runAt(at).builder.report().name;
        if (m_apart || name.empty()) {
            name += (name.empty() ? "" : ": ") + std::string(line.name.substr(0, 200));
        }
    }

    /// Returns true for a line of systemd, a container exit or a crash message, if the line's node
    /// is known.
    bool isOwnLifecycleLine(const ParsedLine& line, const ReadState& at)
    {
        return isLifecycleLine(line.line) && !at.ended && !m_mixes
            && !nearbyWriter(line, at.input).empty();
    }

    void take(const ParsedLine& line, const LineIterator& lines, ReadState& at)
    {
        using Is = ParsedLine::Kind;
        const LineLocation place{at.input, line.line.number};
        const auto text = line.line.text;
        if (line.line.source != at.source) {
            at.lastOfOthers[at.source] = at.last;
            at.source = line.line.source;
            at.last = at.lastOfOthers[at.source];
        }
        // A catch-all line format also matches the lines of a stack trace. Lines that yield only
        // text can therefore still be continuation lines.
        const bool isBare =
            (line.filledSlots & ~(1U << static_cast<unsigned>(MeaningSlot::Text))) == 0;
        const bool isEvent = line.kind == Is::Event || isOwnLifecycleLine(line, at);
        if (line.kind == Is::Begins) {
            beginRun(line, at);
        } else if (line.kind == Is::Ends) {
            chooseGroup(line, at);
            at.last = runAt(at).builder.addNote({.location = place, .text = text});
            at.moreRuns =
                at.moreRuns && (at.ended || m_mapping.run.empty() || m_reader.nextRun(lines));
            at.ended = at.moreRuns;
            at.between = !m_mapping.run.empty();
        } else if (line.kind != Is::Ignored && isBare && at.last && isContinuationLine(text)
                   && !isOwnLifecycleLine(line, at)) {
            runAt(at).builder.appendText(at.last, text);
        } else if (line.kind != Is::Ignored) {
            if (line.kind == Is::Event && at.ended) {
                at = {.input = at.input,
                      .run = at.run + 1,
                      .between = at.between,
                      .source = at.source};
            }
            chooseGroup(line, at);
            using Scope = LineEventWriter::Scope;
            const bool isOutside = at.between || (!m_mapping.groups.empty() && at.group.empty());
            const auto scope = isOutside ? Scope::None : m_mixes ? Scope::Others : Scope::Node;
            at.last = isEvent ? runAt(at).add(line, at.input, nearbyWriter(line, at.input), scope)
                              : EventRef();
            at.begun = at.begun || at.last;
            if (!at.last) {
                runAt(at).addEvidence(line, {}, {}, scope);
                runAt(at).builder.addUnparsed(place, line.line.whole);
                return;
            }
        }
        runAt(at).builder.countParsed(line.lines);
    }

    /// Returns a finder for runs that were appended to one file. Returns nullopt unless there is a
    /// single input with several nodes of one Raft group.
    [[nodiscard]] std::optional<RunBoundaryFinder> appendedRuns() const
    {
        if (m_samples.size() > 1 || m_samples.front().nodes.size() < 2 || !m_mapping.checksRaft
            || !m_mapping.groups.empty()
            || (!m_reader.canFill(MeaningSlot::Term) && !m_reader.canFill(MeaningSlot::SeenTerm))) {
            return std::nullopt;
        }
        return RunBoundaryFinder(m_mapping, LineReader::compile(m_mapping).value());
    }

    void beginAppendedRun(RunBoundaryFinder::Boundary boundary, const ParsedLine& line,
                          ReadState& at)
    {
        if (boundary == RunBoundaryFinder::Boundary::None) {
            return;
        }
        at = {.input = at.input, .run = at.run + 1, .source = at.source};
        auto& builder = runAt(at).builder;
        builder.raftOptions().mayHaveOldNodes = boundary == RunBoundaryFinder::Boundary::TermZero;
        builder.report().name = fmt::format("from line {}", line.line.number);
        builder.report().remarks.emplace_back(
            "A node campaigns with term 1 again, so this is read as a new run.");
    }

    Result<void> readInput(std::uint32_t input)
    {
        ReadState at{input, m_apart ? m_runs.size() : 0};
        if (m_mixes = mixesNodes(input); m_mixes || hasNoNodes()) {
            m_remarks.push_back(fmt::format(
                "No node is found in the lines of {}, so they share one lane and are not judged.",
                m_job.inputs[input].name));
        }
        LineIterator lines(m_job.inputs[input].text);
        m_nearby.clear();
        if (m_mapping.nearbyNodes) {
            lookAhead(lines);
        }
        ParsedLine line;
        auto before = lines;
        auto appended = appendedRuns();
        for (std::size_t count = 0; m_reader.read(lines, line); ++count, before = lines) {
            if (appended && line.kind == ParsedLine::Kind::Event && !at.named && !at.ended
                && !at.between) {
                beginAppendedRun(appended->boundaryBefore(line, before), line, at);
            }
            take(line, lines, at);
            const bool isUnread = line.kind == ParsedLine::Kind::NotUnderstood && !at.last;
            if (std::exchange(runAt(at).hasCutLine, false)
                || (isUnread && line.isTruncated && line.line.text.starts_with('{'))) {
                runAt(at).builder.report().remarks.push_back(truncationRemark(m_job.inputs[input]));
            }
            if (isUnread && m_mapping.nearbyNodes) {
                lookAhead(lines);
            }
            const auto& file = m_job.inputs[input].name;
            if (m_runs.size() + m_groups.size() > limits::runs) {
                return Error{"expected at most 1,000 runs", file, line.line.number};
            }
            if (runAt(at).builder.failed()) {
                return runAt(at).builder.finish().error();
            }
            if (count % 64 == 0 && m_reader.abortedSearches().first > maxAbortedSearches) {
                return Error{fmt::format("expected a pattern that needs fewer steps, found {}",
                                         m_reader.abortedSearches().second),
                             file, line.line.number};
            }
            if ((count % 1024 == 0 || line.line.text.size() > 4096)
                && !m_job.reportProgress(input, lines.offset())) {
                return cancelled();
            }
        }
        return {};
    }

    Result<std::vector<ImportedRun>> finish()
    {
        separateGroups();
        const bool onlyTester = std::ranges::any_of(m_runs, [&](LineEventWriter& run) {
            const auto& report = run.builder.report();
            return !m_mapping.end.empty() && report.lines > 2 * report.notUnderstood;
        });
        std::erase_if(m_runs, [](const LineEventWriter& run) { return !run.hasLines; });
        if (m_runs.empty() && onlyTester) {
            return Error{"expected lines that nodes have logged, found only those of the tester",
                         m_job.inputs.front().name};
        }
        if (m_runs.empty()) {
            return Error{fmt::format("no line matches the format of {}", titleOf(m_mapping)),
                         m_job.inputs.front().name};
        }
        const auto whole = m_job.finishProgress();
        std::vector<ImportedRun> runs;
        for (auto& each : m_runs) {
            auto part = whole;
            part.report = [&](double share) {
                whole.report((static_cast<double>(runs.size()) + share)
                             / static_cast<double>(m_runs.size()));
            };
            auto builder = std::move(each).finish();
            auto& remarks = builder.report().remarks;
            remarks.insert(remarks.end(), m_remarks.begin(), m_remarks.end());
            auto run = builder.finish(part);
            if (!run) {
                return run.error();
            }
            runs.push_back(std::move(*run));
        }
        return runs;
    }

    const ImportJob& m_job;
    const Mapping& m_mapping;
    LineReader m_reader;
    std::vector<std::string> m_fileNodes;
    std::vector<InputSample> m_samples;
    bool m_apart = false;
    bool m_mixes = false; ///< mixesNodes() for the current input
    std::vector<LineEventWriter> m_runs;
    std::map<std::size_t, std::string> m_firstGroups; ///< the first Raft group of each run
    /// the further groups of each run
    std::map<std::pair<std::size_t, std::string>, LineEventWriter> m_groups;
    std::map<std::string_view, std::string> m_nearby; ///< the node that each source has named last
    std::vector<std::string> m_remarks;
};

} // namespace

FormatMatch recogniseTextLog(const InputFile& input)
{
    return presetFor({&input, 1}) ? FormatMatch::Likely : FormatMatch::Possible;
}

Result<std::vector<ImportedRun>> readTextLog(const ImportJob& job)
{
    const auto mapping = job.mapping != nullptr ? *job.mapping : proposeMapping(job.inputs);
    auto reader = LineReader::compile(mapping);
    return reader ? TextLogReader(job, mapping, std::move(*reader)).read() : reader.error();
}

} // namespace lightcone::real::logs
