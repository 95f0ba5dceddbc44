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
struct Condition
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
        OfCard, ///< a request has set it, as for a backend that is slowed
        // Of the link from `node` to `peer`; without them, of all links.
        Cut,
        LossyLink,
        SlowLink,
        OddLink, ///< another setting is changed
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

    [[nodiscard]] bool lasts() const { return to == Instant::max(); }
};

/// The one list of what is wrong with nodes and links, now and earlier.
class Conditions
{
public:
    explicit Conditions(const trace::Trace&);

    void see(EventId, const trace::Event&);

    /// For what only an observer knows. A new one ends the one before it.
    void begin(Condition);
    void end(Instant, Condition::Kind, NodeId node, NodeId peer = {});

    /// Whether nothing has been wrong so far.
    [[nodiscard]] bool empty() const { return m_all.empty(); }
    /// Whether nothing has been wrong since then.
    [[nodiscard]] bool isCalmSince(Instant at) const
    {
        return m_lasting.empty() && m_endedAt <= at;
    }
    [[nodiscard]] bool hasHad(Condition::Kind kind) const
    {
        return (m_kinds >> static_cast<unsigned>(kind) & 1) != 0;
    }

    [[nodiscard]] bool hasRules() const
    {
        const auto first = m_present.lower_bound({Condition::Kind::Rule, {}, {}});
        return first != m_present.end() && std::get<0>(*first) == Condition::Kind::Rule;
    }

    /// Those that last, by kind and node.
    [[nodiscard]] std::vector<Condition> present() const;
    [[nodiscard]] bool lasts(EventId fault) const { return m_lasting.contains(fault); }
    [[nodiscard]] bool lastsAt(EventId fault, Instant at) const
    {
        return lasts(fault) || (m_ends.contains(fault) && m_ends.at(fault) > at);
    }

    /// When the last of its conditions ended; never, while one lasts or if it had none.
    [[nodiscard]] Instant endOf(EventId fault) const
    {
        return lasts(fault) || !m_ends.contains(fault) ? Instant::max() : m_ends.at(fault);
    }

    /// The symptoms that last, by the note with which each began.
    [[nodiscard]] const std::map<EventId, trace::Symptom>& symptoms() const { return m_symptoms; }

    /// nullptr if none lasts.
    [[nodiscard]] const Condition* find(Condition::Kind, NodeId node, NodeId peer = {}) const;

    /// Those that touch this time, in order.
    [[nodiscard]] std::span<const Condition> during(Instant from, Instant to, Condition::Kind,
                                                    NodeId node, NodeId peer = {}) const;

    /// The link's own one at that instant, or else that of all links; nullptr if there is none.
    [[nodiscard]] const Condition* ofLink(Instant, Condition::Kind, NodeId from, NodeId to) const;

    /// The first rule that fitted a message when it was sent, and that `takes` accepts.
    [[nodiscard]] const Condition*
    ruleFor(const trace::Event& send,
            const std::function<bool(const faults::network::Rule&, const Condition&)>& takes) const;

    /// Whether a Link event gives the links their settings from before any fault.
    [[nodiscard]] bool restores(const trace::Event&) const;

    /// The act that made this event, or else the event itself.
    [[nodiscard]] EventId faultOf(EventId) const;

private:
    using Key = std::tuple<Condition::Kind, NodeId, NodeId>;

    void begin(Condition::Kind, EventId, NodeId node, NodeId peer = {});
    void seeAct(EventId, const trace::Event&);
    void seeCrash(EventId, const trace::Event&);
    void seeCut(EventId, const trace::Event&);
    void seeLink(EventId, const trace::Event&);
    void seeRule(EventId, const trace::Event&);
    void seeDisk(EventId, const trace::Event&);
    void seeClock(EventId, const trace::Event&);
    void seeReply(EventId, const trace::Event&);
    void seeSymptom(EventId, const trace::Event&);

    /// A reply by which the card knows a fault or a recovery.
    struct Reply
    {
        std::string_view type;
        std::string_view condition;
        bool isFault = false;
    };

    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    std::map<Key, std::vector<Condition>> m_all;
    std::set<Key> m_present;
    std::vector<faults::network::Rule> m_rules; ///< `node` of a rule's condition is its place here
    std::vector<Reply> m_replies;
    std::map<EventId, trace::Symptom> m_symptoms;
    std::map<EventId, std::size_t> m_lasting; ///< how many of each fault
    std::map<EventId, Instant> m_ends; ///< by fault
    Instant m_endedAt = Instant::min();
    std::optional<faults::network::LinkModel> m_network; ///< the newest settings of all links
    EventId m_replacement{}; ///< the act that has just replaced a disk
    unsigned m_kinds = 0;
};

} // namespace lightcone::analysis::requests
