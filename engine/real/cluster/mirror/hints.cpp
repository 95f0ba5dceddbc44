#include "engine/real/cluster/mirror/hints.h"

#include "engine/faults/actions/verbs.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"

#include <algorithm>
#include <array>

namespace lightcone::real::cluster::mirror {

namespace {

constexpr std::array<std::string_view, 5> hintKindNames{
    "process:", "earlier:", "own:", "removed:", "timeouts:"};

} // namespace

Remarked NodeHint::toRemark() const
{
    return {std::string(hintKindNames.at(static_cast<std::size_t>(kind))) + text};
}

std::optional<NodeHint> NodeHint::fromInput(const Input& input)
{
    const auto* remark = input.node ? std::get_if<Remarked>(&input.what) : nullptr;
    for (std::size_t i = 0; remark != nullptr && i < hintKindNames.size(); ++i) {
        if (remark->text.starts_with(hintKindNames[i])) {
            return NodeHint{static_cast<Kind>(i), remark->text.substr(hintKindNames[i].size())};
        }
    }
    return std::nullopt;
}

void ClusterMirror::applyInput(Member& member, const NodeHint& hint, trace::EventSink* sink)
{
    switch (hint.kind) {
    case NodeHint::Kind::NewProcess:
        member.isNewProcess = true;
        return;
    case NodeHint::Kind::Removed:
        return remove(member, sink);
    case NodeHint::Kind::Timeouts:
        return restoreTimeouts(hint.text);
    case NodeHint::Kind::OwnAct:
        member.ownActs.push_back(hint.text);
        return;
    case NodeHint::Kind::EarlierAct:
        recordNote({}, {}, "the next act was done earlier, while the node was not watched", sink);
        const auto act = recordAct(hint.text, false, sink);
        recordActConsequences(hint.text, act, sink);
        if (member.life == trace::Life::Paused
            && hint.text
                == faults::actions::lineOf(faults::actions::Verb::Pause,
                                           m_plan->about.nameOf(member.id))) {
            record(sink,
                   [&] { return trace::Event{act, m_now, member.id, {}, trace::Kind::Pause}; });
        }
        return;
    }
}

bool ClusterMirror::isNewFault(const std::string& line) const
{
    return !std::ranges::contains(m_faults, line);
}

} // namespace lightcone::real::cluster::mirror
