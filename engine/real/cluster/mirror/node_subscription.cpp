#include "engine/real/cluster/mirror/node_subscription.h"

#include "engine/describe/described.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster::mirror {

cluster::Watch NodeSubscription::begin(Duration now, const cluster::Welcome& welcome)
{
    m_boot = welcome.belongs.boot;
    m_pieces.clear();
    m_offset = {};
    m_merge->opened(m_node, now, welcome.version >= cluster::deadlineWire);
    if (!m_position) {
        return {m_first, 0, 0};
    }
    // A replaced disk counts its boots anew, so the same number can be that of another process.
    const bool isTwin = m_followed != m_boot && welcome.incarnation == m_position->incarnation;
    return {cluster::WatchFrom::After, isTwin ? 0 : m_position->incarnation, m_position->entry};
}

void NodeSubscription::end(const std::string& why, Duration now)
{
    m_pieces.clear();
    m_merge->closed(m_node, why, now);
}

Result<bool> NodeSubscription::hear(cluster::NodeMessage& word, Duration now, std::int64_t ours)
{
    if (const auto* piece = std::get_if<cluster::CheckpointPart>(&word)) {
        return piece->id == 0 ? hear(*piece, now) : Result<bool>(false);
    }
    if (const auto* reported = std::get_if<cluster::InputBatch>(&word)) {
        return hear(*reported, now);
    }
    if (const auto* missing = std::get_if<cluster::InputsMissing>(&word)) {
        return hear(*missing, now);
    }
    if (const auto* watermark = std::get_if<cluster::Watermark>(&word)) {
        m_merge->watermark(m_node, *watermark, now,
                           m_offset.watermark(believable(watermark->wall), ours));
        return true;
    }
    return false;
}

Result<bool> NodeSubscription::hear(const cluster::CheckpointPart& piece, Duration now)
{
    m_merge->touch(m_node, now);
    if (m_pieces.size() + piece.bytes.size() > cluster::maxCheckpointBytes) {
        return fail(fmt::format("its state is larger than {} bytes", cluster::maxCheckpointBytes));
    }
    m_pieces += piece.bytes;
    if (!piece.last) {
        return true;
    }
    auto checkpoint = describe::fromBytes<cluster::Checkpoint>(std::exchange(m_pieces, {}));
    if (!checkpoint) {
        return checkpoint.error();
    }
    if (std::exchange(m_followed, m_boot).value_or(m_boot) != m_boot) {
        m_merge->hint(m_node, {Hint::Kind::NewProcess}, now);
    }
    m_position = {checkpoint->incarnation, checkpoint->entry};
    m_merge->joined(m_node, std::move(*checkpoint), now);
    return true;
}

Result<bool> NodeSubscription::hear(const cluster::InputBatch& reported, Duration now)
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

Result<bool> NodeSubscription::hear(const cluster::InputsMissing& missing, Duration now)
{
    // If the node has restarted, its checkpoint says so, and its previous incarnation ends here.
    if (missing.bornAgain) {
        m_merge->gone(m_node, {}, now);
    }
    m_merge->missed(m_node, missing.why, now);
    return true;
}

} // namespace lightcone::real::cluster::mirror
