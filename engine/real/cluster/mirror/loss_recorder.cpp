#include "engine/real/cluster/mirror/loss_recorder.h"

#include "engine/session/runner/lost_writes.h"

namespace lightcone::real::cluster::mirror {

LossRecorder::LossRecorder(const ClusterMirror& first)
    : m_rollbacks(first.plan())
{
    for (const auto& loss : first.losses()) {
        m_ofEarlierParts.emplace(loss.at, loss.text);
    }
}

LossRecorder::LossRecorder(const LossRecorder& whole, const ClusterMirror& earlier)
    : m_rollbacks(whole.m_rollbacks)
    , m_ofEarlierParts(whole.m_ofEarlierParts)
{
    m_rollbacks.rewindTo(earlier);
}

void LossRecorder::update(const ClusterMirror& world, trace::Trace& trace)
{
    auto losses = world.losses();
    std::erase_if(losses, [this](const node::Loss& loss) {
        return m_ofEarlierParts.contains({loss.at, loss.text});
    });
    findAnswers(losses, world, trace);
    const auto wasDone = [&](RequestId request) {
        return m_wasDone.at(world.displayedRequestId(request));
    };
    std::vector<trace::WriteLoss> acknowledged;
    for (const auto& loss : losses) {
        session::addIfAcknowledged(loss, wasDone, acknowledged);
    }
    for (const auto& loss : m_rollbacks.losses()) {
        session::addIfAcknowledged(loss, [](RequestId) { return true; }, acknowledged);
    }
    trace.losses().assign(std::move(acknowledged));
}

/// Finds out which of the lost writes were acknowledged. The trace is searched backwards, because
/// most lost writes are recent. Old events are searched again only when a new lost write appears.
void LossRecorder::findAnswers(const std::vector<node::Loss>& losses, const ClusterMirror& world,
                               const trace::Trace& trace)
{
    std::set<RequestId> sought;
    for (const auto& loss : losses) {
        for (const auto& write : loss.writes) {
            const auto [known, isNew] =
                m_wasDone.try_emplace(world.displayedRequestId(write.request), false);
            m_searched = isNew ? EventId{} : m_searched;
            if (!known->second) {
                sought.insert(known->first);
            }
        }
    }
    for (auto id = world.last(); id > m_searched && !sought.empty(); --id.value) {
        const auto& event = trace[id];
        const bool isDone = event.kind == trace::Kind::Reply
            && event.detail == static_cast<std::uint8_t>(node::Answer::Done);
        if ((isDone || event.kind == trace::Kind::Request) && sought.erase(event.request) != 0) {
            m_wasDone[event.request] = isDone;
        }
    }
    m_searched = world.last();
}

} // namespace lightcone::real::cluster::mirror
