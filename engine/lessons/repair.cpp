#include "engine/lessons/repair.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/lessons/node_menu.h"
#include "engine/trace/card_rows.h"

#include <algorithm>

namespace lightcone::lessons {
namespace {

/// Returns true if `line` sends a request that the protocol's card lists as a `repair`.
bool isRepairOffer(const trace::RunInfo& about, const std::string& line)
{
    return std::ranges::any_of(about.card.pictures.episodes, [&](const node::EpisodeCard& row) {
        const std::string request(trace::fieldPathOf(row, "repair"));
        return !request.empty() && std::ranges::any_of(about.members, [&](const auto& member) {
            const auto offer = "request " + request + " to " + member.name;
            return line == offer
                || (!about.clients.empty() && line == offer + " from " + about.clients.back());
        });
    });
}

/// Returns the action that undoes a fault. For links and rules, returns one action that repairs all
/// of them. With one action per fault, a later action could find nothing left to repair, and a rule
/// may have no name to refer to.
std::optional<faults::actions::Act> widestRepairOf(const faults::actions::Act& fault)
{
    using namespace faults::actions;
    switch (const auto inverse = cardOf(verbOf(fault)).inverse) {
    case Verb::Heal:
        return LinkAction{inverse};
    case Verb::ResetLink:
    case Verb::ResetNetwork:
        return ConfigureLink{};
    case Verb::RemoveRule:
        return RemoveRule{};
    default:
        return repairOf(fault);
    }
}

/// Adds the requests that repair protocol-specific faults. Such faults have no inverse action, so
/// the protocol's card names the requests that repair them.
void addRepairOffers(std::vector<std::string>& lines, const trace::RunInfo& about,
                     trace::ClusterState state)
{
    // Treat paused nodes as running. A paused node offers no requests, but an earlier line resumes
    // it.
    for (auto& node : state.nodes) {
        node.life = node.life == trace::Life::Paused ? trace::Life::Up : node.life;
    }
    for (const auto& member : about.members) {
        for (const auto& group : nodeMenuOf(about, state, member.id, {})) {
            for (const auto& act : group.acts) {
                if (group.kind == MenuGroup::Kind::Protocol && isRepairOffer(about, act.line)) {
                    lines.push_back(act.line);
                }
            }
        }
    }
}

} // namespace

std::vector<std::string> repairLines(const trace::Trace& trace, const trace::ClusterState& state)
{
    using faults::actions::Verb;
    const auto& about = trace.about();
    const auto list = analysis::requests::RequestModel(trace).faults();
    std::vector<std::string> lines;
    const auto add = [&lines](const std::optional<faults::actions::Act>& repair) {
        if (repair && !std::ranges::contains(lines, toText(*repair))) {
            lines.push_back(toText(*repair));
        }
    };
    for (const auto* fault : list->activeAt(state.event)) {
        const auto verb = verbOf(fault->act);
        // No action can restore a connection that the network itself has lost.
        const bool isLostConnection =
            verb == Verb::Cut && trace[fault->start].kind == trace::Kind::Note;
        if (verb != Verb::Crash && verb != Verb::Pause && !isLostConnection) {
            add(widestRepairOf(fault->act));
        }
    }
    // Restart and resume nodes by their current state, not by the list of faults. Other faults,
    // such as a full disk, also stop nodes, and some nodes of a crashed region may be running
    // again.
    for (const auto& node : state.nodes) {
        if (node.life == trace::Life::Crashed || node.life == trace::Life::Paused) {
            add(repairOf(faults::actions::Act(faults::actions::NodeAction{
                node.life == trace::Life::Crashed ? Verb::Crash : Verb::Pause,
                {{about.nameOf(node.id)}}})));
        }
    }
    addRepairOffers(lines, about, state);
    return lines;
}

} // namespace lightcone::lessons
