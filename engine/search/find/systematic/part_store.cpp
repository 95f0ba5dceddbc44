#include "engine/search/find/systematic/part_store.h"

#include "engine/node/fingerprint.h"

#include <utility>

namespace lightcone::search::find {

template <class Kind, class Value>
const Kind* PartStore::internByHash(std::uint64_t hash, Value&& value)
{
    auto& part = m_byHash[hash];
    if (part == nullptr) {
        part = m_parts.emplace_back(std::make_unique<Kind>(hash, std::forward<Value>(value))).get();
    }
    return static_cast<const Kind*>(part);
}

// Each kind of part mixes a different number into its hash, so that the kinds do not collide.

const SitePart* PartStore::intern(sim::DetachedNode site)
{
    const auto hash = node::fingerprintOf(1, site.fingerprint());
    return internByHash<SitePart>(hash, std::move(site));
}

const MessagePart* PartStore::intern(sim::Packet packet)
{
    const auto hash = node::fingerprintOf(2, sim::fingerprintOf(packet));
    return internByHash<MessagePart>(hash, std::move(packet));
}

const InvariantPart* PartStore::intern(const node::Invariant& invariant,
                                       std::optional<std::uint64_t> hash)
{
    if (!hash) {
        m_byHash.erase(0);
    }
    return internByHash<InvariantPart>(hash.value_or(0), invariant);
}

template <class Input>
const SiteStep& PartStore::stepOnce(const SitePart& site, Instant now, const Input& input,
                                    std::uint64_t key)
{
    const auto [known, isNew] = m_steps.try_emplace(node::fingerprintOf(site.hash, now, key));
    auto& step = known->second;
    if (!isNew) {
        return step;
    }
    if (auto outcome = m_runner.run(site.site, now, input)) {
        step = {intern(std::move(outcome->detachedNode)),
                {},
                std::move(outcome->effects),
                outcome->restarted,
                outcome->timer};
        for (auto& packet : outcome->sent) {
            step.sent.push_back(intern(std::move(packet)));
        }
    }
    return step;
}

const SiteStep& PartStore::step(const SitePart& site, Instant now, const sim::Action& action,
                                std::uint64_t key)
{
    return stepOnce(site, now, action, key);
}

const SiteStep& PartStore::step(const SitePart& site, Instant now, const MessagePart& message)
{
    return stepOnce(site, now, message.packet, message.hash);
}

void PartStore::sweep()
{
    m_steps.clear();
    m_byHash.clear();
    std::erase_if(m_parts, [](const auto& part) { return !part->used; });
    for (const auto& part : m_parts) {
        part->used = false;
        m_byHash.emplace(part->hash, part.get());
    }
}

} // namespace lightcone::search::find
