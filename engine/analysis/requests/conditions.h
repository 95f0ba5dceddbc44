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

/// Something that is wrong for a time.
struct FaultCondition
{
    enum class Kind : std::uint8_t {
        // Of `node`.
        Down,
        Paused,
        Silent, ///< its observer hears nothing from it, and does not know why
        Rejoining,
        SlowDisk,
        BadDisk, ///< full or forgetful
        Clock,
        ProtocolDefined, ///< a request has set it, as for a backend that is slowed
        // Of the link from `node` to `peer`; without them, of all links.
        Cut,
        LossyLink,
        SlowLink,
        AlteredLink, ///< another setting is changed
        Closed, ///< of all links of `node`, for a moment
        Rule,
        SlowCpu, ///< of `node`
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

/// The one list of what is wrong with nodes and links, now and earlier.
class FaultConditions
{
public:
    explicit FaultConditions(const trace::Trace&);

    void observe(EventId, const trace::Event&);

    /// For what only an observer knows. A new one ends the one before it.
    void begin(FaultCondition);
    void end(Instant, FaultCondition::Kind, NodeId node, NodeId peer = {});

    /// Whether nothing has been wrong so far.
    [[nodiscard]] bool empty() const { return m_all.empty(); }
    /// Whether nothing has been wrong since then.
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

    /// Those that last, by kind and node.
    [[nodiscard]] std::vector<FaultCondition> activeConditions() const;
    [[nodiscard]] bool isActive(EventId fault) const { return m_lasting.contains(fault); }
    [[nodiscard]] bool isActiveAt(EventId fault, Instant at) const
    {
        return isActive(fault) || (m_ends.contains(fault) && m_ends.at(fault) > at);
    }

    /// When the last of its conditions ended; never, while one lasts or if it had none.
    [[nodiscard]] Instant endOf(EventId fault) const
    {
        return isActive(fault) || !m_ends.contains(fault) ? Instant::max() : m_ends.at(fault);
    }

    /// The symptoms that last, by the note with which each began.
    [[nodiscard]] const std::map<EventId, trace::Symptom>& symptoms() const { return m_symptoms; }

    /// nullptr if none lasts.
    [[nodiscard]] const FaultCondition* find(FaultCondition::Kind, NodeId node,
                                             NodeId peer = {}) const;

    /// Those that touch this time, in order.
    [[nodiscard]] std::span<const FaultCondition>
    during(Instant from, Instant to, FaultCondition::Kind, NodeId node, NodeId peer = {}) const;

    /// The link's own one at that instant, or else that of all links; nullptr if there is none.
    [[nodiscard]] const FaultCondition* linkConditionAt(Instant, FaultCondition::Kind, NodeId from,
                                                        NodeId to) const;

    /// The first rule that fitted a message when it was sent, and that `takes` accepts.
    [[nodiscard]] const FaultCondition*
    ruleFor(const trace::Event& send,
            const std::function<bool(const faults::network::Rule&, const FaultCondition&)>& takes)
        const;

    /// Whether a Link event gives the links their settings from before any fault.
    [[nodiscard]] bool restoresLinks(const trace::Event&) const;

    /// The act that made this event, or else the event itself.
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

    /// A reply by which the card knows a fault or a recovery.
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
    std::vector<faults::network::Rule> m_rules; ///< `node` of a rule's condition is its place here
    std::vector<FaultReply> m_replies;
    std::map<EventId, trace::Symptom> m_symptoms;
    std::map<EventId, std::size_t> m_lasting; ///< how many of each fault
    std::map<EventId, Instant> m_ends; ///< by fault
    Instant m_endedAt = Instant::min();
    std::optional<faults::network::LinkModel> m_network; ///< the newest settings of all links
    EventId m_replacement{}; ///< the act that has just replaced a disk
    unsigned m_kinds = 0;
};

} // namespace lightcone::analysis::requests
