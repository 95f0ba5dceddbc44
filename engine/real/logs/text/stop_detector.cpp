#include "engine/real/logs/text/stop_detector.h"

#include "engine/real/logs/summary/reason_phrases.h"

#include <algorithm>
#include <set>

namespace lightcone::real::logs {
namespace {

/// A program writes a few more lines while it shuts down.
constexpr std::size_t linesAfterShutdown = 2;

bool hasFatalLevel(const ParsedLine& line, std::string_view text, bool hasPostgresLevels)
{
    thread_local auto level =
        Pattern::compile(R"(^(?:(?!\b(?:INFO|WARN|ERROR|DEBUG|LOG)|msg=).){0,80}?)"
                         R"((?:\b(FATAL|PANIC)\b|(?:\blevel="?|\[)(fatal|panic)\b))",
                         Pattern::Anchors::Text)
            .value();
    auto name = inLowerCase(line[MeaningSlot::Topic]);
    if (name != "fatal" && name != "panic" && name != "f") {
        const bool hasOtherLevel = name == "info" || name == "debug" || name == "error"
            || name == "log" || name.starts_with("warn");
        name = !hasOtherLevel && level.search(text)
            ? inLowerCase(level.group(level.group(1U).empty() ? 2U : 1U))
            : "";
    }
    // In PostgreSQL, FATAL ends only one session. Its lines have two spaces after the level.
    const bool endsSession = hasPostgresLevels || line.searched.contains("FATAL:  ");
    return name == "panic" || (name == "fatal" && !endsSession)
        || (name == "f" && !line.has(MeaningSlot::Role));
}

void addStop(RunBuilder& builder, EventRef event, ElectionClue clue)
{
    builder.addRaftFacts(event, {.stops = clue != ElectionClue::FatalError, .clue = clue});
}

} // namespace

bool isLifecycleLine(const TextLine& line)
{
    return isSystemdLine(line) || line.exitCode || isFatalLine(line.text);
}

void StopDetector::add(const ParsedLine& line, EventRef event, NodeId node)
{
    auto& log = m_nodes[node];
    if (isSystemdLine(line.line)) {
        // If the mapping has already interpreted this line, that interpretation takes precedence.
        const bool isRead = line.clue != ElectionClue::None || line.has(MeaningSlot::Started)
            || line.has(MeaningSlot::Crashed);
        if (auto change = isRead ? std::nullopt : unitChangeIn(line.line)) {
            log.unitLines.push_back({event, std::move(*change), log.lines});
        }
        return;
    }
    if (line.line.exitCode && line.clue == ElectionClue::None && !line.has(MeaningSlot::Crashed)) {
        // Prefer the node's own line about its exit, which says more and has a timestamp.
        const auto clue = clueOfExit(line.line);
        const auto own =
            std::exchange(clue == ElectionClue::Fatal ? log.fatalLine : log.possibleShutdown, {});
        log.stops.emplace_back(own ? own : event, clue);
        return;
    }
    ++log.lines;
    if (const auto program = line.line.program; !program.empty()) {
        auto known = log.programs.find(program);
        if (known == log.programs.end()) {
            known = log.programs.try_emplace(std::string(program)).first;
        }
        known->second.first += line.has(MeaningSlot::Role) ? 1 : 0;
        ++known->second.second;
    }
    if (line.clue != ElectionClue::None || line.has(MeaningSlot::Crashed)) {
        return;
    }
    if (isFatalLine(line.line.text)) {
        log.stops.emplace_back(event, ElectionClue::Fatal);
    } else if (m_usesPhrases) {
        addPhrases(line, event, log);
    }
}

void StopDetector::addPhrases(const ParsedLine& line, EventRef event, NodeLog& log)
{
    // This cheap test rejects most lines.
    thread_local auto cue =
        Pattern::compile("(?i)shut|sig|fatal|panic|abort|exiting|LOG: ", Pattern::Anchors::Text)
            .value();
    const auto text = line.has(MeaningSlot::Text) ? line[MeaningSlot::Text] : line.searched;
    const bool hasCue = cue.search(line.searched) || line[MeaningSlot::Topic] == "F";
    log.hasPostgresLevels = log.hasPostgresLevels || (hasCue && line.searched.contains(" LOG: "));
    if (isFatalLine(text)
        || (hasCue && (hasFatalLevel(line, text, log.hasPostgresLevels) || mentionsAbort(text)))) {
        log.fatalLine = log.fatalLine ? log.fatalLine : event;
        return;
    }
    // A fatal line means a crash only if the node's next line is a start, or if there is no next
    // line.
    const bool starts = line.has(MeaningSlot::Started);
    if (const auto fatal = std::exchange(log.fatalLine, {})) {
        log.stops.emplace_back(fatal, starts ? ElectionClue::Fatal : ElectionClue::FatalError);
    }
    if (log.possibleShutdown && starts) {
        log.stops.emplace_back(log.possibleShutdown, ElectionClue::Shutdown);
    }
    if (starts || line.has(MeaningSlot::Role)
        || log.lines > log.possibleShutdownAt + linesAfterShutdown) {
        log.possibleShutdown = {};
    }
    if (!hasCue || !mentionsShutdown(text)) {
        return;
    }
    if (mentionsProcessShutdown(text)) {
        log.stops.emplace_back(event, ElectionClue::Shutdown);
    } else if (!log.possibleShutdown) {
        log.possibleShutdown = event;
        log.possibleShutdownAt = log.lines;
    }
}

/// Returns true if systemd's lines are all about the node's own unit, as with `journalctl -u`. The
/// unit's name may differ from the program's. The node must have written nothing between the unit's
/// stop and its next start.
bool StopDetector::showsOnlyOwnUnit(const NodeLog& log)
{
    std::set<std::string_view> units;
    std::set<std::string_view> descriptions;
    const UnitLine* end = nullptr;
    for (const auto& line : log.unitLines) {
        if (end != nullptr && line.linesBefore > end->linesBefore) {
            return false;
        }
        end = line.change.leavesDown() ? &line : nullptr;
        units.insert(line.change.unit);
        descriptions.insert(line.change.description);
    }
    units.erase("");
    descriptions.erase("");
    return units.size() < 2 && descriptions.size() < 2
        && (end == nullptr || end->linesBefore == log.lines);
}

void StopDetector::reportUnits(const NodeLog& log, NodeId node, RunBuilder& builder)
{
    using Kind = UnitChange::Kind;
    const auto busiest =
        std::ranges::max_element(log.programs, {}, [](const auto& each) { return each.second; });
    const auto program = busiest != log.programs.end() ? std::string_view(busiest->first) : "";
    const bool isOnlyUnit = showsOnlyOwnUnit(log);
    bool isDown = false;
    bool isOtherDown = false;
    for (const auto& [event, change, linesBefore] : log.unitLines) {
        const bool isOwn = isOnlyUnit || change.isNamedAfter(program);
        const bool wasDown = std::exchange(isOwn ? isDown : isOtherDown, change.leavesDown());
        // Report each failure only once. After a unit has failed, systemd also logs "Failed to
        // start", and "Stopped" before a restart.
        if (change.kind == Kind::GivenUp ? !wasDown : change.kind == Kind::Failed && !isOwn) {
            builder.knownEpisodes().push_back(
                {event,
                 {.kind = explain::episodes::LoggedKind::UnitFailed,
                  .node = node,
                  .unit = change.unit.empty() ? change.description : change.unit}});
        } else if (isOwn && change.kind == Kind::Failed) {
            addStop(builder, event, ElectionClue::Fatal);
        } else if (isOwn && change.kind != Kind::Start && !wasDown) {
            addStop(builder, event, ElectionClue::Shutdown);
        } else if (isOwn && change.kind == Kind::Start && wasDown) {
            builder.addRaftFacts(event, {.restarted = true});
        }
    }
}

void StopDetector::reportTo(RunBuilder& builder) const
{
    // If the log has no Raft facts apart from stops, do not check Raft's rules.
    if (auto& options = builder.raftOptions(); builder.facts().empty() && !options.onLeaders) {
        options.rules = RaftRuleSet::None;
    }
    for (const auto& [node, log] : m_nodes) {
        for (const auto& [event, clue] : log.stops) {
            addStop(builder, event, clue);
        }
        if (log.fatalLine) {
            addStop(builder, log.fatalLine, ElectionClue::Fatal);
        }
        if (log.possibleShutdown) {
            addStop(builder, log.possibleShutdown, ElectionClue::Shutdown);
        }
        reportUnits(log, node, builder);
    }
}

} // namespace lightcone::real::logs
