#include "engine/lessons/repair.h"

#include "engine/lessons/node_menu.h"
#include "engine/trace/card_rows.h"

#include <algorithm>

namespace lightcone::lessons {
namespace {

/// Whether the card lists the request of this offer as a `repair`.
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

} // namespace

std::vector<std::string> repairLines(const trace::RunInfo& about, const trace::ClusterState& state,
                                     bool isSimulated)
{
    std::vector<std::string> lines;
    const auto addIf = [&lines](bool isNeeded, std::string line) {
        if (isNeeded) {
            lines.push_back(std::move(line));
        }
    };
    addIf(std::ranges::any_of(state.links, &trace::LinkState::cut), "heal");
    addIf(std::ranges::any_of(state.links, [](const auto& link) { return !link.model.empty(); }),
          "network reset");
    addIf(!state.rules.empty(), "unrule");
    auto resumed = state; // a paused node makes no offers
    for (auto& node : resumed.nodes) {
        const auto name = about.nameOf(node.id);
        addIf(!node.disk.empty(), "disk " + name + " ok");
        addIf(isSimulated && (node.clockOffset != Duration::zero() || node.clockRate != 1.0),
              "clock " + name + " skew=+0ms drift=1");
        addIf(node.life == trace::Life::Crashed, "restart " + name);
        addIf(node.life == trace::Life::Paused, "resume " + name);
        node.life = node.life == trace::Life::Paused ? trace::Life::Up : node.life;
    }
    for (const auto& member : about.members) {
        for (const auto& group : nodeMenuOf(about, resumed, member.id, {})) {
            for (const auto& act : group.acts) {
                addIf(group.kind == MenuGroup::Kind::Protocol && isRepairOffer(about, act.line),
                      act.line);
            }
        }
    }
    return lines;
}

} // namespace lightcone::lessons
