#include "engine/find/narration.h"

#include "engine/episodes/finder.h"
#include "engine/lesson/news.h"
#include "engine/picture/drawing/words.h"
#include "engine/scenario/mistake_needs.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/runner.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <memory>
#include <set>

namespace lightcone::find {
namespace {

/// What is true right after a line.
struct StateAfterLine
{
    std::string news{}; ///< the new leaders before the line, or else the changes of roles
    bool cuts = false; ///< some link is cut
    bool disturbed = false; ///< a link is changed, or a rule can still meet a message
    bool dropped = false; ///< the line has made a message disappear
    std::string message{}; ///< the one that the line names by its number: "Vote from n2 to n1"
};

/// Says what an act does.
struct ActNarrator
{
    const StateAfterLine& after;

    std::string operator()(const scenario::NodeAction& act) const
    {
        const auto node = toText(act.node);
        switch (act.verb) {
        case scenario::NodeVerb::Crash:
            return node + " crashes.";
        case scenario::NodeVerb::Restart:
            return node + " comes back, with what is on its disk.";
        case scenario::NodeVerb::Start:
            return node + " starts.";
        case scenario::NodeVerb::Pause:
            return node + " is paused.";
        case scenario::NodeVerb::Resume:
            return node + " goes on.";
        case scenario::NodeVerb::Isolate:
            break;
        }
        return "No other node can reach " + node + ", and it reaches none.";
    }
    std::string operator()(const scenario::Cut& act) const
    {
        return act.oneWay
            ? fmt::format("{} does not reach {} any more.", toText(act.from), toText(act.to))
            : fmt::format("{} and {} do not reach each other any more.", toText(act.from),
                          toText(act.to));
    }
    std::string operator()(const scenario::Close& act) const
    {
        const auto from = toText(act.from);
        return !act.to ? "All connections of " + from + " close."
            : act.oneWay
            ? fmt::format("The connection from {} to {} closes.", from, toText(*act.to))
            : fmt::format("The connections between {} and {} close.", from, toText(*act.to));
    }
    std::string operator()(const scenario::Heal& act) const
    {
        if (!after.cuts) {
            return after.disturbed ? "No link is cut any more, but messages are still disturbed."
                                   : "The network is repaired.";
        }
        const auto from = toText(act.from.value());
        const auto healed = !act.to ? "The links of " + from + " are healed."
            : act.oneWay
            ? fmt::format("The link from {} to {} is healed.", from, toText(*act.to))
            : fmt::format("The link between {} and {} is healed.", from, toText(*act.to));
        return healed + " Other links are still cut.";
    }
    std::string operator()(const scenario::Partition& act) const
    {
        std::vector<std::string> groups;
        for (const auto& group : act.groups) {
            auto& names = groups.emplace_back();
            for (const auto& node : group) {
                names += (names.empty() ? "" : ", ") + toText(node);
            }
        }
        return fmt::format("The network now keeps these groups apart: {}.",
                           fmt::join(groups, " | "));
    }
    std::string operator()(const scenario::Link& act) const
    {
        const auto what = !act.from || !act.to ? "Each link"
            : act.oneWay
            ? fmt::format("The link from {} to {}", toText(*act.from), toText(*act.to))
            : fmt::format("The link between {} and {}", toText(*act.from), toText(*act.to));
        return act.settings.empty() ? what + " gets its usual settings back."
                                    : what + " now has " + toText(act.settings) + ".";
    }
    std::string operator()(const scenario::MessageAction& act) const
    {
        const auto message = act.name ? fmt::format("{} from {} to {}", act.name->type,
                                                    toText(act.name->from), toText(act.name->to))
                                      : after.message;
        switch (act.verb) {
        case scenario::MessageVerb::Drop:
            return message + " is lost.";
        case scenario::MessageVerb::Duplicate:
            return message + " is doubled.";
        case scenario::MessageVerb::Delay:
            return message + " is late by " + lightcone::toText(act.by) + ".";
        default:
            return message + (after.dropped ? " cannot reach its receiver." : " arrives.");
        }
    }
    std::string operator()(const scenario::Fire& act) const
    {
        return act.timer == "disk"
            ? "The writes of " + toText(act.node) + " become durable."
            : "The timer " + act.timer + " of " + toText(act.node) + " fires.";
    }
    std::string operator()(const scenario::AddRule& act) const
    {
        const auto count = act.times.value_or(0);
        auto text = count == 0 ? std::string("From now on each ")
            : count == 1       ? "The next "
                               : fmt::format("Each of the next {} ", count);
        text += act.type == "any" ? "message" : act.type;
        text += act.from ? " from " + toText(*act.from) : "";
        text += act.to ? " to " + toText(*act.to) : "";
        text += " is";
        const auto end = act.chance.value_or(1) < 1
            ? fmt::format(", with a chance of {:.4g}%.", 100 * *act.chance)
            : ".";
        switch (act.verb) {
        case faults::RuleAction::Drop:
            return text + " lost" + end;
        case faults::RuleAction::Duplicate:
            return text + " doubled" + end;
        case faults::RuleAction::Delay:
            return text + " late by " + lightcone::toText(act.by) + end;
        case faults::RuleAction::Hold:
            break;
        }
        return text + " held back" + end;
    }
    std::string operator()(const scenario::RemoveRule& act) const
    {
        if (!after.cuts && !after.disturbed) {
            return "Messages travel as usual again.";
        }
        return act.name.empty() ? "All rules for messages end." : "The rule " + act.name + " ends.";
    }
    std::string operator()(const scenario::SetClock& act) const
    {
        std::vector<std::string> changes;
        if (act.skew) {
            changes.push_back(*act.skew == Duration::zero()
                                  ? "is set right"
                                  : fmt::format("is set {} {}",
                                                lightcone::toText(std::chrono::abs(*act.skew)),
                                                *act.skew > Duration::zero() ? "ahead" : "behind"));
        }
        if (act.drift) {
            changes.push_back(*act.drift == 1
                                  ? "runs at the right speed"
                                  : fmt::format("runs at {} times the right speed", *act.drift));
        }
        return fmt::format("The clock of {} {}.", toText(act.node), fmt::join(changes, " and "));
    }
    std::string operator()(const scenario::SetDisk& act) const
    {
        const auto disk = "The disk of " + toText(act.node);
        switch (act.state) {
        case scenario::DiskState::Ok:
            return disk + " is well again.";
        case scenario::DiskState::Full:
            return disk + " is full.";
        case scenario::DiskState::Slow:
            return act.latency > Duration::zero()
                ? disk + " now takes " + lightcone::toText(act.latency) + " for a sync."
                : fmt::format("{} becomes {} times slower.", disk, act.factor);
        case scenario::DiskState::Replaced:
            return disk + " is replaced by an empty one.";
        case scenario::DiskState::Forgets:
            break;
        }
        return act.writes == 1
            ? disk + " will lose its newest write in a crash."
            : fmt::format("{} will lose its {} newest writes in a crash.", disk, act.writes);
    }
    std::string operator()(const scenario::Request& act) const
    {
        return fmt::format("{} asks{}: {}.", act.from ? toText(*act.from) : "c1",
                           act.to ? " " + toText(*act.to) : "", act.words.text);
    }
    std::string operator()(const scenario::Load& act) const
    {
        if (act.stop) {
            return "The clients stop.";
        }
        return act.settings.empty()
            ? "Clients begin to send one request after another."
            : "Clients begin to send requests, with " + toText(act.settings) + ".";
    }
};

/// The nodes' roles during a run.
class Roles
{
public:
    explicit Roles(const scenario::Plan& plan)
        : m_plan(plan)
    {
        const auto& state = plan.protocol->card().state;
        if (const auto field = state->fieldWith(describe::Facet::Role)) {
            m_field = state->fields[*field].name;
        }
    }

    void look(const session::Runner& run)
    {
        for (const auto& sight : run.world().sights()) {
            if (m_field.empty() || sight.node == nullptr
                || run.world().lifeOf(sight.id) == trace::Life::Crashed) {
                m_now.erase(sight.id);
                continue;
            }
            const auto role = std::string(sight.node->field(m_field).name());
            m_now[sight.id] = role;
            m_told.try_emplace(sight.id, role); // The initial role is not reported.
        }
    }

    /// What has changed since the last call: "p1 is prepared now. ".
    std::string news()
    {
        std::string text;
        for (const auto& [node, role] : m_now) {
            if (m_told[node] != role) {
                text += lesson::roleNews(m_plan.about.nameOf(node), role);
                m_told[node] = role;
            }
        }
        return text;
    }

private:
    const scenario::Plan& m_plan;
    std::string m_field;
    std::map<NodeId, std::string> m_now;
    std::map<NodeId, std::string> m_told;
};

/// The leaders of a run, as its episodes know them.
class LeaderNews
{
public:
    explicit LeaderNews(const trace::TracePtr& trace)
        : m_trace(*trace)
        , m_finder(trace, nullptr)
    {
    }

    /// Who has come to lead since the last call: "n3 is elected. It leads in term 2. ". Nothing if
    /// the protocol has no leaders.
    std::optional<std::string> upTo(EventId last, Instant now)
    {
        m_finder.grow(std::min(last, EventId(m_trace.size())));
        const auto present = m_finder.story(now).present;
        const auto& about = m_trace.about();
        const auto& state = about.card.state;
        std::string text;
        for (const auto leader : present.leaders) {
            const auto epoch = epochOf(leader, last);
            if (m_told.emplace(epoch, leader).second) {
                const auto field = state->fieldWith(describe::Facet::Epoch);
                const auto epochName =
                    picture::Words().named(field ? state->fields[*field].name : "term");
                text += lesson::leaderNews(about.nameOf(leader),
                                           state->fieldWith(describe::Facet::Votes).has_value(),
                                           epochName, epoch);
            }
        }
        return present.hasLeaders ? std::optional(text) : std::nullopt;
    }

private:
    [[nodiscard]] std::uint64_t epochOf(NodeId node, EventId last) const
    {
        const auto& lanes = m_trace.lanes();
        for (auto i = lanes.after(last); i > 0; --i) {
            if (lanes[i - 1].node == node) {
                return lanes[i - 1].epoch;
            }
        }
        return 0;
    }

    const trace::Trace& m_trace;
    episodes::Finder m_finder;
    std::set<std::pair<std::uint64_t, NodeId>> m_told;
};

bool disturbsMessages(const faults::Network& network)
{
    return network.isChanged() || std::ranges::any_of(network.rules(), [](const auto& active) {
               return active.rule.limit == 0 || active.decided < active.rule.limit
                   || active.rule.action == faults::RuleAction::Hold;
           });
}

std::string messageNamedIn(const scenario::Statement& statement, const trace::Trace& trace)
{
    const auto* act = std::get_if<scenario::MessageAction>(std::get_if<scenario::Act>(&statement));
    if (act == nullptr || !act->message || act->message.value > trace.size()) {
        return "A message";
    }
    const auto& sent = trace[act->message];
    return sent.kind == trace::Kind::Send || sent.kind == trace::Kind::Duplicate
        ? fmt::format("{} from {} to {}", sent.payload->name(), trace.about().nameOf(sent.node),
                      trace.about().nameOf(sent.peer))
        : "A message";
}

std::vector<StateAfterLine> statesAfterLines(const scenario::PlanPtr& plan)
{
    std::vector<StateAfterLine> all;
    const auto trace = std::make_shared<trace::Trace>(plan->about);
    const session::RunOutput output{trace.get(), trace};
    session::Runner run(plan);
    Roles roles(*plan);
    const auto recorded = session::recordScenario(plan).value();
    LeaderNews leaders(recorded.trace);
    const auto& lines = run.lines();
    while (!run.over() && run.last().value < mostEvents && run.advance(output)) {
        while (all.size() < lines.size() && lines[all.size()].is != script::LineState::Is::Ahead) {
            const auto& statement = plan->lines[all.size()].line.statement;
            const bool isTold = std::holds_alternative<scenario::Act>(statement)
                || std::holds_alternative<scenario::Stop>(statement);
            const auto& network = run.world().network();
            const auto won = isTold ? leaders.upTo(run.last(), run.now()) : "";
            all.push_back({won ? *won : roles.news(), network.hasCuts(), disturbsMessages(network),
                           run.last() && (*trace)[run.last()].kind == trace::Kind::Drop,
                           messageNamedIn(statement, *trace)});
        }
        roles.look(run);
    }
    all.resize(lines.size());
    return all;
}

} // namespace

std::string narrated(const Draft& draft, const Symptom& breach, bool explained)
{
    const auto plan = planOfText(textOf(draft)).value();
    const auto after = statesAfterLines(plan);
    std::string text;
    if (breach.isInvariant) {
        const auto& cards = plan->protocol->card().invariants;
        const auto card = std::ranges::find(cards, breach.what, &node::InvariantCard::name);
        text = fmt::format("# How this breaks: {}\n", breach.what);
        text += card != cards.end() ? "# The promise: " + card->text + "\n" : "";
        text += "# What happens: " + breach.how + "\n";
    } else {
        text = "# How it comes to this\n# This line fails: " + breach.what + "\n";
        text += breach.anomaly() != Anomaly::None ? "# What happens: " + breach.how + "\n" : "";
    }
    if (!explained) {
        text += "# It fails without the acts too, and without any one act or setting.\n"
                "# So no cause is known, and nothing was left out.\n";
    }
    text += toText(draft.cluster) + "\n";
    for (std::size_t i = 0; i < draft.lines.size(); ++i) {
        auto line = draft.lines[i];
        std::string sentence;
        if (const auto* act = std::get_if<scenario::Act>(&line.statement)) {
            sentence = std::visit(ActNarrator{after[i]}, *act);
        } else if (std::holds_alternative<scenario::Stop>(line.statement) && breach.isInvariant) {
            sentence = fmt::format("This breaks {}: {}.", breach.what, breach.how);
        }
        if (!sentence.empty()) {
            // At the time of the act, so that nothing is told before it happens.
            const scenario::Say say{after[i].news + sentence};
            text += toText(scenario::Line{{}, 1, line.when, say}) + "\n";
            if (line.when && line.when->kind == scenario::When::Kind::After) {
                line.when.reset(); // The sentence has waited already.
            }
        }
        text += toText(line) + "\n";
    }
    return text;
}

} // namespace lightcone::find
