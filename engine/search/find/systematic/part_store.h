#pragma once

#include "engine/search/find/systematic/state.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <memory>
#include <optional>
#include <vector>

namespace lightcone::search::find {

/// The result of one input to a site (a node or a client).
struct SiteStep
{
    const SitePart* site = nullptr; ///< the site's new state; nullptr if the input is impossible
    std::vector<const MessagePart*> sent{};
    std::optional<node::Effects> effects{};
    bool restarted = false;
    std::optional<node::TimerId> timer{};
};

/// Owns and deduplicates the state parts that one thread has created, and caches the steps between
/// them. So the protocol's code runs only once for each site state and input, regardless of the
/// other nodes.
class PartStore
{
public:
    explicit PartStore(const sim::Simulation& world)
        : m_runner(world)
    {
    }

    const SitePart* intern(sim::DetachedNode);
    const MessagePart* intern(sim::Packet);

    /// Without a hash, the invariant's memory is always copied, and the part gets the hash 0.
    const InvariantPart* intern(const node::Invariant&, std::optional<std::uint64_t> hash);

    /// Applies an action to a site. The result is valid until the next step(). `key` distinguishes
    /// the actions of a site.
    const SiteStep& step(const SitePart&, Instant now, const sim::Action&, std::uint64_t key);
    const SiteStep& step(const SitePart&, Instant now, const MessagePart&);

    [[nodiscard]] std::size_t size() const { return m_parts.size() + m_steps.size(); }

    /// Discards all cached steps, and all parts that SearchState::markUsed() has not marked.
    void sweep();

private:
    template <class Kind, class Value>
    const Kind* internByHash(std::uint64_t hash, Value&&);
    template <class Input>
    const SiteStep& stepOnce(const SitePart&, Instant now, const Input&, std::uint64_t key);

    sim::DetachedNodeRunner m_runner;
    std::vector<std::unique_ptr<StatePart>> m_parts;
    boost::unordered_flat_map<std::uint64_t, const StatePart*> m_byHash;
    boost::unordered_flat_map<std::uint64_t, SiteStep> m_steps;
};

} // namespace lightcone::search::find
