#include "engine/node/rescue.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/runner/runner.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// What a run says besides its failures: lost writes, idle rules, late lines and marks in words.
namespace lightcone::session {
namespace {

/// Lines and acts can cause any number of remarks. Only the first ones are kept.
constexpr std::size_t mostRemarks = 100;

bool isIdle(const faults::Network& network, std::uint32_t rule)
{
    const auto found = std::ranges::find(network.rules(), rule, &faults::Network::ActiveRule::id);
    return found != network.rules().end() && found->decided == 0;
}

/// What the disk holds of a node that this action crashes, if that disk forgets.
std::optional<Bytes> forgettable(const sim::World& world, const sim::Action& action)
{
    const auto* crash = std::get_if<sim::Crash>(&action);
    if (crash == nullptr || world.diskOf(crash->node).kind != faults::DiskKind::Forgetful) {
        return std::nullopt;
    }
    Bytes bytes;
    std::ranges::find(world.sights(), crash->node, &node::Sight::id)->disk->encode(bytes);
    return bytes;
}

} // namespace

void Runner::keep(Remark remark)
{
    if (m_remarks.size() < mostRemarks) {
        m_remarks.push_back(std::move(remark));
    } else {
        ++m_moreRemarks;
    }
}

void Runner::remarkIfLate(std::size_t line, Instant wanted, Instant began, EventId at)
{
    const auto& planned = m_plan->lines[line];
    if (planned.line.when && began > wanted) {
        keep({planned.line.place.line, at,
              fmt::format("'{}' came late: it was wanted at {}, and ran at {}", planned.text,
                          toText(wanted), toText(began))});
    }
}

/// Applies the action of a line, and keeps what there is to say about it.
Result<void> Runner::applyAndRemark(const sim::Action& action, const scenario::PlannedLine& line,
                                    const RunOutput& output)
{
    const auto& network = m_world.network();
    const auto number = line.line.place.line;
    const EventId act(last().value + 1);
    const auto disk = forgettable(m_world, action);
    const bool removes = std::holds_alternative<sim::RemoveRule>(action)
        || std::holds_alternative<sim::ClearRules>(action);
    const auto before = removes ? network.rules() : std::vector<faults::Network::ActiveRule>();
    if (auto done = m_world.apply(action, line.text, output.sink); !done) {
        return done;
    }
    if (!line.warning.empty()) {
        keep({number, act, line.warning});
    }
    if (disk && disk != forgettable(m_world, action)) {
        keep({number, act,
              fmt::format("the disk of {} lost writes that it had acknowledged",
                          m_world.nameOf(std::get<sim::Crash>(action).node))});
    }
    if (const auto* replace = std::get_if<sim::ReplaceDisk>(&action)) {
        // For this, 'lightcone-node replace' asks the operator first.
        const auto [kind, text] =
            node::rescueOf(m_world.protocol()).replacement(*m_world.setup(), replace->node);
        if (kind == node::Replacement::Kind::Loses) {
            keep({number, act, m_world.nameOf(replace->node) + " " + text});
        }
    }
    if (const auto* added = std::get_if<sim::AddRule>(&action)) {
        const auto* why = added->rule.chance < 1
            ? "it never met a message, or its chance never came up"
            : "it never met a message";
        m_rules.push_back({network.rules().back().id,
                           {number, act, fmt::format("'{}' did nothing: {}", line.text, why)}});
    }
    for (const auto& old : before) {
        const auto rule = std::ranges::find(m_rules, old.id, &AddedRule::id);
        const bool stays = std::ranges::any_of(network.rules(),
                                               [&](const auto& each) { return each.id == old.id; });
        if (stays || rule == m_rules.end()) {
            continue;
        }
        if (old.decided == 0) {
            keep(std::move(rule->ifIdle));
        }
        m_rules.erase(rule);
    }
    return {};
}

std::vector<Remark> Runner::remarks(const RunOutput&) const
{
    auto all = m_remarks;
    for (const auto& rule : m_rules) {
        // The scenario's end says nothing about a rule that somebody has just added by hand.
        if (rule.ifIdle.line != 0 && over() && isIdle(m_world.network(), rule.id)) {
            all.push_back(rule.ifIdle);
        }
    }
    const auto lost = lostWritesOf(m_monitor, m_world).losses;
    all.insert(all.end(), lost.begin(), lost.end());
    std::ranges::stable_sort(all, {}, &Remark::at);
    if (m_moreRemarks != 0) {
        all.push_back({0, last(), fmt::format("remarks that are left out: {}", m_moreRemarks)});
    }
    return all;
}

} // namespace lightcone::session
