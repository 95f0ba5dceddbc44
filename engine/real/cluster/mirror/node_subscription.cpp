#include "engine/real/cluster/mirror/node_subscription.h"

#include "engine/describe/described.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster::mirror {

cluster::Watch NodeSubscription::onConnected(Duration now, const cluster::Welcome& welcome)
{
    m_boot = welcome.belongs.boot;
    m_checkpointBytes.clear();
    m_offset = {};
    m_merge->onConnected(m_node, now);
    if (!m_position) {
        return {m_first, 0, 0};
    }
    // A replaced disk restarts the numbering of incarnations, so a different process can have the
    // same number. The boot id tells the two apart.
    const bool isTwin = m_followed != m_boot && welcome.incarnation == m_position->incarnation;
    return {cluster::WatchFrom::After, isTwin ? 0 : m_position->incarnation, m_position->entry};
}

void NodeSubscription::onDisconnected(const std::string& why, Duration now)
{
    m_checkpointBytes.clear();
    m_merge->onDisconnected(m_node, why, now);
}

Result<bool> NodeSubscription::handleMessage(cluster::NodeMessage& word, Duration now,
                                             std::int64_t ours)
{
    if (const auto* piece = std::get_if<cluster::CheckpointPart>(&word)) {
        return piece->id == 0 ? handleMessage(*piece, now) : Result<bool>(false);
    }
    if (const auto* reported = std::get_if<cluster::InputBatch>(&word)) {
        return handleMessage(*reported, now);
    }
    if (const auto* missing = std::get_if<cluster::InputsMissing>(&word)) {
        return handleMessage(*missing, now);
    }
    if (const auto* watermark = std::get_if<cluster::Watermark>(&word)) {
        m_merge->addWatermark(m_node, *watermark, now,
                              m_offset.watermark(clampTimestamp(watermark->wall), ours));
        return true;
    }
    return false;
}

Result<bool> NodeSubscription::handleMessage(const cluster::CheckpointPart& piece, Duration now)
{
    m_merge->recordActivity(m_node, now);
    if (m_checkpointBytes.size() + piece.bytes.size() > cluster::maxCheckpointBytes) {
        return fail(fmt::format("its state is larger than {} bytes", cluster::maxCheckpointBytes));
    }
    m_checkpointBytes += piece.bytes;
    if (!piece.last) {
        return true;
    }
    auto checkpoint =
        describe::fromBytes<cluster::Checkpoint>(std::exchange(m_checkpointBytes, {}));
    if (!checkpoint) {
        return checkpoint.error();
    }
    if (std::exchange(m_followed, m_boot).value_or(m_boot) != m_boot) {
        m_merge->addHint(m_node, {NodeHint::Kind::NewProcess}, now);
    }
    m_position = {checkpoint->incarnation, checkpoint->entry};
    m_merge->addCheckpoint(m_node, std::move(*checkpoint), now);
    return true;
}

Result<bool> NodeSubscription::handleMessage(const cluster::InputBatch& reported, Duration now)
{
    auto entries = cluster::entriesOf(reported.stretch);
    if (!entries) {
        return entries.error();
    }
    if (!m_position || reported.stretch.first != m_position->entry + 1) {
        return fail(fmt::format("received entry {}, expected entry {}", reported.stretch.first,
                                m_position ? m_position->entry + 1 : 0));
    }
    m_position->entry += reported.stretch.count;
    m_merge->addEntries(m_node, std::move(*entries), now);
    return true;
}

Result<bool> NodeSubscription::handleMessage(const cluster::InputsMissing& missing, Duration now)
{
    // If the node has restarted, its previous incarnation ends here. The next checkpoint describes
    // the new incarnation.
    if (missing.bornAgain) {
        m_merge->onProcessEnded(m_node, {}, now);
    }
    m_merge->addGap(m_node, missing.why, now);
    return true;
}

} // namespace lightcone::real::cluster::mirror
