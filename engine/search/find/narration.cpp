#include "engine/search/find/narration.h"

#include "engine/explain/episodes/episode_finder.h"
#include "engine/faults/actions/narration.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/scenario/pacing/announcements.h"
#include "engine/scenario/parser/bug_settings.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/runner.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <memory>
#include <set>

namespace lightcone::search::find {
namespace {

/// The state of the run just after a line.
struct StateAfterLine : faults::actions::StateAfterAct
{
    /// The text about new leaders before the line, or about role changes if the protocol has no
    /// leaders.
    std::string changesText{};
};

/// Tracks the nodes' roles during a run.
class RoleTracker
{
public:
    explicit RoleTracker(const scenario::parser::Plan& plan)
        : m_plan(plan)
    {
        const auto& state = plan.protocol->card().state;
        if (const auto field = state->fieldWith(describe::Facet::Role)) {
            m_field = state->fields[*field].name;
        }
    }

    void update(const session::ScenarioRunner& run)
    {
        for (const auto& sight : run.simulation().sights()) {
            if (m_field.empty() || sight.node == nullptr
                || run.simulation().lifeOf(sight.id) == trace::Life::Crashed) {
                m_now.erase(sight.id);
                continue;
            }
            const auto role = std::string(sight.node->field(m_field).name());
            m_now[sight.id] = role;
            m_reported.try_emplace(sight.id, role); // The initial role is not reported.
        }
    }

    /// Returns the role changes since the last call as text, such as "p1 is prepared now. ".
    std::string takeChangesText()
    {
        std::string text;
        for (const auto& [node, role] : m_now) {
            if (m_reported[node] != role) {
                text += scenario::pacing::roleAnnouncement(m_plan.about.nameOf(node), role);
                m_reported[node] = role;
            }
        }
        return text;
    }

private:
    const scenario::parser::Plan& m_plan;
    std::string m_field;
    std::map<NodeId, std::string> m_now;
    std::map<NodeId, std::string> m_reported;
};

/// Tracks the leaders of a run, using its episodes.
class LeaderTracker
{
public:
    explicit LeaderTracker(const trace::TracePtr& trace)
        : m_trace(*trace)
        , m_finder(trace, nullptr)
    {
    }

    /// Returns the new leaders since the last call as text, such as "n3 is elected. It leads in
    /// term 2. ". Returns nullopt if the protocol has no leaders.
    std::optional<std::string> upTo(EventId last, Instant now)
    {
        m_finder.grow(std::min(last, EventId(m_trace.size())));
        const auto present = m_finder.episodeLog(now).status;
        const auto& about = m_trace.about();
        const auto& state = about.card.state;
        std::string text;
        for (const auto leader : present.leaders) {
            const auto epoch = epochOf(leader, last);
            if (m_reported.emplace(epoch, leader).second) {
                const auto field = state->fieldWith(describe::Facet::Epoch);
                const auto epochName =
                    render::Vocabulary().displayName(field ? state->fields[*field].name : "term");
                text += scenario::pacing::leaderAnnouncement(
                    about.nameOf(leader), state->fieldWith(describe::Facet::Votes).has_value(),
                    epochName, epoch);
            }
        }
        return present.hasLeaders ? std::optional(text) : std::nullopt;
    }

private:
    [[nodiscard]] std::uint64_t epochOf(NodeId node, EventId last) const
    {
        const auto& lanes = m_trace.lanes();
        for (auto i = lanes.firstIndexAfter(last); i > 0; --i) {
            if (lanes[i - 1].node == node) {
                return lanes[i - 1].epoch;
            }
        }
        return 0;
    }

    const trace::Trace& m_trace;
    explain::episodes::EpisodeFinder m_finder;
    std::set<std::pair<std::uint64_t, NodeId>> m_reported;
};

bool disturbsMessages(const faults::network::Network& network)
{
    return network.isChanged() || std::ranges::any_of(network.rules(), [](const auto& active) {
               return active.rule.limit == 0 || active.timesApplied < active.rule.limit
                   || active.rule.action == faults::network::RuleAction::Hold;
           });
}

std::string messageNamedIn(const scenario::parser::Statement& statement, const trace::Trace& trace)
{
    const auto* act = std::get_if<scenario::parser::MessageAction>(
        std::get_if<scenario::parser::Act>(&statement));
    if (act == nullptr || !act->message || act->message.value > trace.size()) {
        return "A message";
    }
    const auto& sent = trace[act->message];
    return sent.kind == trace::Kind::Send || sent.kind == trace::Kind::Duplicate
        ? fmt::format("{} from {} to {}", sent.payload->name(), trace.about().nameOf(sent.node),
                      trace.about().nameOf(sent.peer))
        : "A message";
}

std::vector<StateAfterLine> statesAfterLines(const scenario::parser::PlanPtr& plan)
{
    std::vector<StateAfterLine> all;
    const auto trace = std::make_shared<trace::Trace>(plan->about);
    const session::RunOutput output{trace.get(), trace};
    session::ScenarioRunner run(plan);
    RoleTracker roles(*plan);
    const auto recorded = session::recordScenario(plan).value();
    LeaderTracker leaders(recorded.trace);
    const auto& lines = run.lines();
    while (!run.isOver() && run.last().value < maxAttemptEvents && run.advance(output)) {
        while (all.size() < lines.size()
               && lines[all.size()].status
                   != scenario::interpreter::LineState::Status::NotReached) {
            const auto& statement = plan->lines[all.size()].line.statement;
            const bool isReported = std::holds_alternative<scenario::parser::Act>(statement)
                || std::holds_alternative<scenario::parser::Stop>(statement);
            const auto& network = run.simulation().network();
            const auto won = isReported ? leaders.upTo(run.last(), run.now()) : "";
            all.push_back({{network.hasCuts(), disturbsMessages(network),
                            run.last() && (*trace)[run.last()].kind == trace::Kind::Drop,
                            messageNamedIn(statement, *trace)},
                           won ? *won : roles.takeChangesText()});
        }
        roles.update(run);
    }
    all.resize(lines.size());
    return all;
}

} // namespace

std::string narratedScenario(const ScenarioDraft& scenarioDraft, const Symptom& violation,
                             bool explained)
{
    const auto plan = planOfText(textOf(scenarioDraft)).value();
    const auto after = statesAfterLines(plan);
    std::string text;
    if (violation.isInvariant) {
        const auto& cards = plan->protocol->card().invariants;
        const auto card = std::ranges::find(cards, violation.what, &node::InvariantCard::name);
        text = fmt::format("# Invariant violated: {}\n", violation.what);
        text += card != cards.end() ? "# The invariant: " + card->text + "\n" : "";
        text += "# What happens: " + violation.details + "\n";
    } else {
        text = "# Failed expectation\n# This line fails: " + violation.what + "\n";
        text += violation.anomaly() != Anomaly::None ? "# What happens: " + violation.details + "\n"
                                                     : "";
    }
    if (!explained) {
        text += "# The run also fails without its actions, and without any single action or "
                "setting.\n# So no cause is known, and nothing was left out.\n";
    }
    text += toText(scenarioDraft.cluster) + "\n";
    for (std::size_t i = 0; i < scenarioDraft.lines.size(); ++i) {
        auto line = scenarioDraft.lines[i];
        std::string sentence;
        if (const auto* act = std::get_if<scenario::parser::Act>(&line.statement)) {
            sentence = faults::actions::narrationOf(*act, after[i]);
        } else if (std::holds_alternative<scenario::parser::Stop>(line.statement)
                   && violation.isInvariant) {
            sentence = fmt::format("This violates {}: {}.", violation.what, violation.details);
        }
        if (!sentence.empty()) {
            // Give the `say` line the act's time, so that nothing is narrated before it happens.
            const scenario::parser::Say say{after[i].changesText + sentence};
            text += toText(scenario::parser::Line{{}, 1, line.when, say}) + "\n";
            if (line.when && line.when->kind == scenario::parser::LineTiming::Kind::After) {
                line.when.reset(); // The `say` line already has this delay.
            }
        }
        text += toText(line) + "\n";
    }
    return text;
}

} // namespace lightcone::search::find
