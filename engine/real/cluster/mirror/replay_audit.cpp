#include "engine/real/cluster/mirror/replay_audit.h"

#include "engine/core/hash.h"

#include <algorithm>

namespace lightcone::real::cluster::mirror {

namespace {

std::uint64_t hashOfMessage(NodeId to, BytesView body)
{
    Hasher hasher;
    hasher.add(std::uint64_t{to.value});
    hasher.add(body);
    return hasher.value();
}

cluster::MessageName firstOfItsStep(cluster::MessageName name)
{
    name.index = 0;
    return name;
}

bool makesStep(const cluster::Input& what)
{
    return std::holds_alternative<cluster::Booted>(what) || cluster::deliveryIn(what) != nullptr
        || std::holds_alternative<cluster::TimerFired>(what)
        || std::holds_alternative<cluster::RequestReceived>(what)
        || std::holds_alternative<cluster::TimedRequest>(what);
}

} // namespace

void ReplayAudit::applyInput(const Input& input, MirroredRun& mirrored)
{
    const auto& world = mirrored.world();
    const auto inputs = mirrored.inputs();
    const auto* recorded = std::get_if<InputRecorded>(&input.what);
    const bool isNext = recorded != nullptr && world.isFollowing(input.node)
        && recorded->entry.number == world.entry(input.node) + 1;
    mirrored.applyInput(input);
    if (!isNext || world.isRemoved(input.node)) {
        return;
    }
    const auto& entry = recorded->entry;
    if (const auto* delivered = cluster::deliveryIn(entry.what)) {
        checkArrival(delivered->message, hashOfMessage(input.node, delivered->body));
    }
    if (!world.isFollowing(input.node)) {
        recordDivergence(inputs); // e.g. the node synced a write that this build did not make
    } else if (makesStep(entry.what)) {
        recordStep({input.node, world.incarnation(input.node), entry.number, 0}, inputs,
                   world.effects());
    }
}

void ReplayAudit::recordStep(const cluster::MessageName& first, std::uint64_t inputs,
                             const node::Effects& effects)
{
    auto& step = m_steps[first] = Step{inputs};
    for (const auto& effect : effects) {
        if (const auto* send = std::get_if<node::Send>(&effect)) {
            Bytes body;
            send->message->encode(body);
            step.sent.push_back(hashOfMessage(send->to, body));
        }
    }
    for (auto early = m_early.lower_bound(first);
         early != m_early.end() && firstOfItsStep(early->first) == first;
         early = m_early.erase(early)) {
        checkArrival(early->first, early->second);
    }
}

void ReplayAudit::checkArrival(const cluster::MessageName& name, std::uint64_t hash)
{
    const auto step = m_steps.find(firstOfItsStep(name));
    if (step == m_steps.end()) {
        m_early.emplace(name, hash);
    } else if (const auto& sent = step->second.sent;
               name.index >= sent.size() || sent[name.index] != hash) {
        recordDivergence(step->second.inputs);
    }
}

void ReplayAudit::recordDivergence(std::uint64_t inputs)
{
    m_difference = std::min(inputs, m_difference.value_or(inputs));
}

} // namespace lightcone::real::cluster::mirror
