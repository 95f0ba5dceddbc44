#include "engine/find/narration.h"

#include "engine/session/runner.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <memory>

namespace lightcone::find {
namespace {

/// Says what an act does.
struct Teller
{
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
            return node + " stops for a while.";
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
    std::string operator()(const scenario::Heal&) const { return "The network is repaired."; }
    std::string operator()(const scenario::Partition& act) const
    {
        std::string names;
        for (const auto& node : act.groups.front()) {
            names += (names.empty() ? "" : ", ") + toText(node);
        }
        return "The network now has " + names + " on one side, apart from the rest.";
    }
    std::string operator()(const scenario::Link&) const { return "The network changes."; }
    std::string operator()(const scenario::MessageAction& act) const
    {
        const auto message = act.name ? fmt::format("{} from {} to {}", act.name->type,
                                                    toText(act.name->from), toText(act.name->to))
                                      : "A message";
        switch (act.verb) {
        case scenario::MessageVerb::Drop:
            return message + " is lost.";
        case scenario::MessageVerb::Duplicate:
            return message + " is doubled.";
        case scenario::MessageVerb::Delay:
            return message + " is late.";
        default:
            return message + " arrives.";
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
        switch (act.verb) {
        case faults::RuleAction::Drop:
            return text + " is lost.";
        case faults::RuleAction::Duplicate:
            return text + " arrives twice.";
        case faults::RuleAction::Delay:
            return text + " is late by " + lightcone::toText(act.by) + ".";
        case faults::RuleAction::Hold:
            break;
        }
        return text + " is held back.";
    }
    std::string operator()(const scenario::RemoveRule&) const
    {
        return "Messages travel as usual again.";
    }
    std::string operator()(const scenario::SetClock& act) const
    {
        return act.skew ? "The clock of " + toText(act.node) + " is set wrongly."
                        : "The clock of " + toText(act.node) + " runs at another speed.";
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
            return disk + " becomes slow.";
        case scenario::DiskState::Forgets:
            break;
        }
        return disk + " will lose its newest writes in a crash.";
    }
    std::string operator()(const scenario::Request& act) const
    {
        return fmt::format("{} asks{}: {}.", act.from ? toText(*act.from) : "c1",
                           act.to ? " " + toText(*act.to) : "", act.words.text);
    }
    std::string operator()(const scenario::Load& act) const
    {
        return act.stop ? "The clients stop." : "Clients send requests all the time.";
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
            if (m_field.empty() || sight.node == nullptr) {
                continue;
            }
            const auto role = roleOf(*sight.node);
            m_now[sight.id] = role;
            m_told.try_emplace(sight.id, role); // The initial role is not reported.
        }
    }

    /// What has changed since the last call: "n3 is leader now. ".
    std::string news()
    {
        std::string text;
        for (const auto& [node, role] : m_now) {
            if (m_told[node] != role) {
                text += fmt::format("{} is {}. ", m_plan.about.nameOf(node), role);
            }
        }
        m_told = m_now;
        return text;
    }

private:
    /// "follower now"; a leading role also has its epoch and what it has committed.
    [[nodiscard]] std::string roleOf(const node::Node& node) const
    {
        const auto role = node.field(m_field);
        auto text = std::string(role.name()) + " now";
        if (role.shape()->enumerators.at(role.asUInt()).tone != describe::Tone::Strong) {
            return text;
        }
        const auto& state = *m_plan.protocol->card().state;
        const auto* joint = ", with";
        for (const auto facet : {describe::Facet::Epoch, describe::Facet::Committed}) {
            if (const auto field = state.fieldWith(facet)) {
                const auto& name = state.fields[*field].name;
                text += fmt::format("{} {} {}", std::exchange(joint, " and"), name,
                                    describe::toText(node.field(name)));
            }
        }
        return text;
    }

    const scenario::Plan& m_plan;
    std::string m_field;
    std::map<NodeId, std::string> m_now;
    std::map<NodeId, std::string> m_told;
};

/// For each line, the text about the role changes before it.
std::vector<std::string> newsOf(const scenario::PlanPtr& plan)
{
    std::vector<std::string> news(plan->lines.size());
    const auto trace = std::make_shared<trace::Trace>(plan->about);
    const session::RunOutput output{trace.get(), trace};
    session::Runner run(plan);
    Roles roles(*plan);
    std::size_t told = 0;
    while (!run.over() && run.last().value < mostEvents && run.advance(output)) {
        for (; told < news.size() && run.lines()[told].is != session::LineState::Is::Ahead;
             ++told) {
            news[told] = roles.news();
        }
        roles.look(run);
    }
    return news;
}

} // namespace

std::string narrated(const Draft& draft, const Breach& breach)
{
    const auto plan = prepare(scenario::parseScenario(textOf(draft)).value()).value();
    const auto news = newsOf(plan);
    std::string text;
    if (breach.isInvariant) {
        const auto& cards = plan->protocol->card().invariants;
        const auto card = std::ranges::find(cards, breach.what, &node::InvariantCard::name);
        text = fmt::format("# How this breaks: {}\n", breach.what);
        text += card != cards.end() ? "# The promise: " + card->text + "\n" : "";
        text += "# What happens: " + breach.how + "\n";
    } else {
        text = "# How it comes to this\n# This line fails: " + breach.what + "\n";
    }
    text += toText(draft.cluster) + "\n";
    for (std::size_t i = 0; i < draft.lines.size(); ++i) {
        const auto& line = draft.lines[i];
        if (const auto* act = std::get_if<scenario::Act>(&line.doing)) {
            const auto sentence = news[i] + std::visit(Teller{}, *act);
            // At the time of the act, so that nothing is told before it happens.
            text += toText(scenario::Line{{}, 1, line.when, scenario::Say{sentence}}) + "\n";
        }
        if (std::holds_alternative<scenario::Stop>(line.doing) && breach.isInvariant) {
            const auto sentence =
                fmt::format("{}This breaks {}: {}.", news[i], breach.what, breach.how);
            text += toText(scenario::Line{{}, 1, line.when, scenario::Say{sentence}}) + "\n";
        }
        text += toText(line) + "\n";
    }
    return text;
}

} // namespace lightcone::find
