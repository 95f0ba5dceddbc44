#include "engine/session/library/real_lesson.h"

#include "engine/analysis/query/query.h"
#include "engine/scenario/parser/real_systems.h"
#include "engine/session/runner/text_focus.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <system_error>

namespace lightcone::session {
namespace {

/// The maximum number of events that are searched for the event that decides a question. A limit is
/// needed because a recording can have any length.
constexpr std::uint64_t maxEventsPerText = 50'000;

bool isFileThere(const std::filesystem::path& path)
{
    std::error_code ignored;
    return std::filesystem::is_regular_file(path, ignored);
}

/// Evaluates the queries of a lesson's texts on a finished recording.
class RecordedQueries
{
public:
    explicit RecordedQueries(const Recording& recording)
        : m_trace(recording.trace)
        , m_states(recording.states)
    {
    }

    /// Returns the nodes, links and messages that the text at the event `text` is about. `after` is
    /// the event of the previous text.
    [[nodiscard]] scenario::pacing::Focus
    focusOf(const std::vector<scenario::parser::FocusTarget>& subjects, EventId after,
            EventId text) const
    {
        scenario::pacing::Focus focus;
        const auto state = subjects.empty() ? trace::ClusterState() : stateAt(text);
        for (const auto& subject : subjects) {
            const auto nodes = nodesOf(subject.what, state);
            if (subject.to) {
                const auto others = nodesOf(*subject.to, state);
                if (!nodes.empty() && !others.empty()) {
                    focus.add({{}, {{nodes.front(), others.front()}}});
                }
            } else if (subject.what.query
                       && !parse(subject.what.source.text, analysis::query::Scope::Node)) {
                const auto query = parse(subject.what.source.text, analysis::query::Scope::Events);
                const auto events =
                    query ? newestMatches(*query, m_trace, after, text) : std::vector<EventId>();
                focus.add(scenario::pacing::focusOn(*m_trace, events, text));
            } else {
                focus.add({nodes});
            }
        }
        return focus;
    }

    void decide(const scenario::parser::Ask& ask, LineResult& line) const
    {
        const auto query =
            ask.when ? parse(ask.when->text, analysis::query::Scope::Both) : std::nullopt;
        if (!query || (query->usesStates() && !m_states)) {
            return;
        }
        line.hiddenFields = query->stateFields();
        std::vector<EventId> events;
        for (auto id = line.at.value + 1;
             id <= std::min(m_trace->size(), line.at.value + maxEventsPerText)
             && (!ask.within || (*m_trace)[EventId(id)].at - (*m_trace)[line.at].at <= *ask.within);
             ++id) {
            events.emplace_back(id);
        }
        analysis::query::EventFilter filter(*query, m_trace);
        if (query->usesEvents()) {
            filter.skipTo(line.at);
        }
        const auto goesOn = [&](EventId id, const trace::ClusterState& state) {
            const analysis::query::RecordedCluster nodes(state);
            const bool holds = query->usesEvents() ? filter.matchNext(&nodes) : query->holds(nodes);
            line.decidedAt = holds ? id : EventId();
            return !holds;
        };
        if (query->usesStates()) {
            m_states->visit(events, goesOn);
        } else {
            (void)std::ranges::all_of(events, [&](EventId id) { return goesOn(id, {}); });
        }
    }

private:
    [[nodiscard]] trace::ClusterState stateAt(EventId event) const
    {
        return m_states ? m_states->at(event) : trace::ClusterState();
    }

    [[nodiscard]] std::optional<analysis::query::Query> parse(const std::string& text,
                                                              analysis::query::Scope scope) const
    {
        auto query = analysis::query::Query::parse(
            text, analysis::query::QueryContext::forRun(m_trace->about(), scope));
        return query ? std::optional(std::move(*query)) : std::nullopt;
    }

    /// Returns the nodes that `who` selects by name, by query or by role.
    [[nodiscard]] std::vector<NodeId> nodesOf(const scenario::parser::NodeReference& who,
                                              const trace::ClusterState& state) const
    {
        const auto& words = who.source.text;
        const auto& about = m_trace->about();
        const auto member = std::ranges::find(about.members, words, &node::Member::name);
        const auto client = std::ranges::find(about.clients, words);
        if (!who.query && member != about.members.end()) {
            return {member->id};
        }
        if (!who.query && client != about.clients.end()) {
            return {clientId(static_cast<std::uint32_t>(client - about.clients.begin()) + 1)};
        }
        const auto query =
            parse(who.query ? words : "up and role == " + words, analysis::query::Scope::Node);
        const analysis::query::RecordedCluster cluster(state);
        std::vector<NodeId> nodes;
        for (std::size_t i = 0; query && i < cluster.size(); ++i) {
            if (query->holdsFor(cluster, i)) {
                nodes.push_back(cluster.id(i));
            }
        }
        return nodes;
    }

    trace::TracePtr m_trace;
    std::shared_ptr<const trace::StateSource> m_states;
};

/// Returns the first Say or Ask event after `after` whose text is `words`, or an unset id.
EventId eventSaying(const trace::Trace& trace, EventId after, const std::string& words)
{
    for (EventId id(after.value + 1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        if ((event.kind == trace::Kind::Say || event.kind == trace::Kind::Ask)
            && trace::textOf(event) == words) {
            return id;
        }
    }
    return {};
}

} // namespace

std::optional<RealSystemLesson> realLessonAt(const std::filesystem::path& file)
{
    const auto folder = file.parent_path();
    const auto recording = folder / "recordings" / file.filename().replace_extension(".lightcone");
    if (file.extension() != ".scenario" || !isFileThere(recording)) {
        return std::nullopt;
    }
    const auto text = scenarioTextOf(file.string());
    auto read = text ? scenario::parser::parseScenario(*text, file.string()) : text.error();
    if (!read || !scenario::parser::isRealSystem(*read)) {
        return std::nullopt;
    }
    const auto twin = folder / "twins" / file.filename();
    return RealSystemLesson{std::move(*read), recording, isFileThere(twin) ? twin : ""};
}

bool isTwin(const std::filesystem::path& file)
{
    return file.parent_path().filename() == "twins"
        && isFileThere(file.parent_path().parent_path() / file.filename());
}

std::optional<scenario::parser::Scenario> realScenarioOf(const Recording& recording)
{
    const auto& about = recording.trace->about();
    if (!std::ranges::contains(scenario::parser::realSystems, about.card.id)) {
        return std::nullopt;
    }
    auto read = scenario::parser::parseScenario(about.scenario);
    return read && scenario::parser::isRealSystem(*read) ? std::optional(std::move(*read))
                                                         : std::nullopt;
}

std::vector<LineResult> recordedLessonLines(const Recording& recording,
                                            const scenario::parser::Scenario& scenario)
{
    const RecordedQueries queries(recording);
    std::vector<LineResult> texts;
    EventId before;
    bool ended = false;
    for (const auto& line : scenario.lines) {
        const auto* say = std::get_if<scenario::parser::Say>(&line.statement);
        const auto* ask = std::get_if<scenario::parser::Ask>(&line.statement);
        if (say == nullptr && ask == nullptr) {
            continue;
        }
        auto& text = texts.emplace_back();
        text.line = line.position.line;
        text.text = say != nullptr ? say->text : ask->text;
        text.kind = say != nullptr ? LineResult::Kind::Say : LineResult::Kind::Ask;
        text.at = ended ? EventId() : eventSaying(*recording.trace, before, text.text);
        ended = !text.at;
        if (ask != nullptr) {
            text.choices = ask->choices;
            text.correctAnswer = ask->answer;
            text.because = ask->because.value_or("");
            text.isDecidedByEvent = ask->when.has_value();
            text.userAnswer.emplace();
        }
        if (ended) {
            continue;
        }
        text.state = LineResult::State::Narrated;
        text.about = queries.focusOf(say != nullptr ? say->about : ask->about, before, text.at);
        if (ask != nullptr) {
            queries.decide(*ask, text);
        }
        before = text.at;
    }
    return texts;
}

} // namespace lightcone::session
