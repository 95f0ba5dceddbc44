#pragma once

#include "engine/analysis/requests/cause.h"
#include "engine/faults/network/conditions.h"
#include "engine/faults/network/link_model.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/symptom.h"

#include <functional>
#include <map>
#include <set>
#include <span>
#include <tuple>

namespace lightcone::analysis::requests {

/// An abnormal state of a node or link during an interval, such as "n2 is down from 3 s to 5 s".
struct FaultCondition
{
    enum class Kind : std::uint8_t {
        // These kinds apply to `node`.
        Down,
        Paused,
        Silent, ///< the observer has lost contact with the node, for an unknown reason
        Rejoining,
        SlowDisk,
        BadDisk, ///< full or forgetful
        Clock,
        ProtocolDefined, ///< set by a request, for example to slow down a backend
        // These kinds apply to the link from `node` to `peer`, or to all links if both are unset.
        Cut,
        LossyLink,
        SlowLink,
        AlteredLink, ///< a setting other than loss or speed is changed
        Closed, ///< all connections of `node` are briefly closed
        Rule,
        SlowCpu, ///< applies to `node`
    };

    Kind kind = Kind::Down;
    NodeId node{};
    NodeId peer{};
    EventId fault{};
    EventId event{};
    Instant from{};
    Instant to = Instant::max();
    faults::network::ClockCondition clock{};

    [[nodiscard]] bool isActive() const { return to == Instant::max(); }
};

/// The single record of all present and past fault conditions of nodes and links.
class FaultConditions
{
public:
    explicit FaultConditions(const trace::Trace&);

    void observe(EventId, const trace::Event&);

    /// Adds a condition that only an observer knows about. Ends the previous condition with the
    /// same kind, node and peer.
    void begin(FaultCondition);
    void end(Instant, FaultCondition::Kind, NodeId node, NodeId peer = {});

    /// Returns true if there has been no condition so far.
    [[nodiscard]] bool empty() const { return m_all.empty(); }
    /// Returns true if no condition has been active since `at`.
    [[nodiscard]] bool isFaultFreeSince(Instant at) const
    {
        return m_lasting.empty() && m_endedAt <= at;
    }
    [[nodiscard]] bool hasHad(FaultCondition::Kind kind) const
    {
        return (m_kinds >> static_cast<unsigned>(kind) & 1) != 0;
    }

    [[nodiscard]] bool hasRules() const
    {
        const auto first = m_present.lower_bound({FaultCondition::Kind::Rule, {}, {}});
        return first != m_present.end() && std::get<0>(*first) == FaultCondition::Kind::Rule;
    }

    /// Returns the active conditions, ordered by kind and node.
    [[nodiscard]] std::vector<FaultCondition> activeConditions() const;
    [[nodiscard]] bool isActive(EventId fault) const { return m_lasting.contains(fault); }
    [[nodiscard]] bool isActiveAt(EventId fault, Instant at) const
    {
        return isActive(fault) || (m_ends.contains(fault) && m_ends.at(fault) > at);
    }

    /// Returns when the fault's last condition ended. Returns Instant::max() if the fault is still
    /// active or had no conditions.
    [[nodiscard]] Instant endOf(EventId fault) const
    {
        return isActive(fault) || !m_ends.contains(fault) ? Instant::max() : m_ends.at(fault);
    }

    /// Returns the active symptoms, keyed by the Note at which each began.
    [[nodiscard]] const std::map<EventId, trace::Symptom>& symptoms() const { return m_symptoms; }

    /// Returns the active condition of that kind, or nullptr if there is none.
    [[nodiscard]] const FaultCondition* find(FaultCondition::Kind, NodeId node,
                                             NodeId peer = {}) const;

    /// Returns the conditions of that kind that overlap [from, to], in order.
    [[nodiscard]] std::span<const FaultCondition>
    during(Instant from, Instant to, FaultCondition::Kind, NodeId node, NodeId peer = {}) const;

    /// Returns the link's own condition at the instant, or else the condition of all links. Returns
    /// nullptr if there is neither.
    [[nodiscard]] const FaultCondition* linkConditionAt(Instant, FaultCondition::Kind, NodeId from,
                                                        NodeId to) const;

    /// Returns the first rule that matched the message when it was sent, and that `takes` accepts;
    /// nullptr if there is none.
    [[nodiscard]] const FaultCondition*
    ruleFor(const trace::Event& send,
            const std::function<bool(const faults::network::Rule&, const FaultCondition&)>& takes)
        const;

    /// Returns true if the Link event restores the settings that the links had before any fault.
    [[nodiscard]] bool restoresLinks(const trace::Event&) const;

    /// Returns the Act that caused the event, or else the event itself.
    [[nodiscard]] EventId faultOf(EventId) const;

private:
    using Key = std::tuple<FaultCondition::Kind, NodeId, NodeId>;

    void begin(FaultCondition::Kind, EventId, NodeId node, NodeId peer = {});
    void observeAct(EventId, const trace::Event&);
    void observeCrash(EventId, const trace::Event&);
    void observeCut(EventId, const trace::Event&);
    void observeLink(EventId, const trace::Event&);
    void observeRule(EventId, const trace::Event&);
    void observeDisk(EventId, const trace::Event&);
    void observeClock(EventId, const trace::Event&);
    void observeReply(EventId, const trace::Event&);
    void observeSymptom(EventId, const trace::Event&);

    /// A type of reply that the card defines as a fault or a recovery.
    struct FaultReply
    {
        std::string_view type;
        std::string_view condition;
        bool isFault = false;
    };

    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    std::map<Key, std::vector<FaultCondition>> m_all;
    std::set<Key> m_present;
    std::vector<faults::network::Rule> m_rules; ///< indexed by the `node` of a Rule condition
    std::vector<FaultReply> m_replies;
    std::map<EventId, trace::Symptom> m_symptoms;
    std::map<EventId, std::size_t> m_lasting; ///< the number of active conditions, by fault
    std::map<EventId, Instant> m_ends; ///< by fault
    Instant m_endedAt = Instant::min();
    std::optional<faults::network::LinkModel> m_network; ///< the latest settings of all links
    EventId m_replacement{}; ///< the Act that has just replaced a disk
    unsigned m_kinds = 0;
};

} // namespace lightcone::analysis::requests
