#pragma once

#include "engine/analysis/requests/availability.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <map>
#include <set>

namespace lightcone::analysis::requests {

/// The row of the card's failures that a reply fits; nothing if it reports no failure.
std::optional<std::uint16_t> failureOf(const trace::RunInfo&, const node::Payload& reply);

/// "c4#3"
std::string nameOf(RequestId, const trace::RunInfo&);

/// Pairs requests with their tries and answers, while a trace grows. No other code does that.
class RequestTracker
{
public:
    /// The trace must outlive it. `patience`: see Availability.
    explicit RequestTracker(const trace::Trace&, std::optional<Duration> timeout = {});

    /// Pass the events in order. Returns the request that this one queues, begins or ends, which is
    /// valid until the next call.
    const Request* observe(EventId, const trace::Event&);

    /// Sees the events after size(), up to that one.
    void readEvents(EventId last);
    [[nodiscard]] EventId size() const { return m_size; }

    /// In the order of their first events. A request was wanted at most maxAge() before that.
    [[nodiscard]] const std::vector<Request>& all() const { return m_all; }
    [[nodiscard]] Duration maxAge() const { return m_maxAge; }

    // Places in all().
    [[nodiscard]] const std::vector<std::uint32_t>& ended() const { return m_ended; } ///< in order
    [[nodiscard]] const std::set<std::uint32_t>& running() const { return m_running; }
    [[nodiscard]] const std::map<EventId, std::uint32_t>& queuedRequests() const
    {
        return m_queued;
    }

    /// The newest one with that id; nullptr if there is none.
    [[nodiscard]] const Request* find(RequestId) const;

    /// What passed between its client and the nodes while it ran, in order: Send, Deliver and Drop
    /// events, and the client's Note of each time-out.
    [[nodiscard]] std::vector<EventId> exchangeOf(const Request&) const;

    /// The Deliver event that ended it; none if no message did.
    [[nodiscard]] EventId responseOf(const Request&) const;

    [[nodiscard]] const OutageDetector& outageDetector() const { return m_outageDetector; }
    [[nodiscard]] std::optional<Outage> currentOutage(Instant now) const;
    [[nodiscard]] std::vector<Outage> outages(Instant now) const;

private:
    struct ExchangeEntry
    {
        std::uint32_t event = 0;
        std::uint32_t earlier = 0; ///< its place in m_exchanged; 0: none
    };

    Request& submitRequest(EventId, const trace::Event&);
    Request& beginRequest(EventId, const trace::Event&);
    void endRequest(Request&, EventId, const trace::Event&);
    void observeAge(Request&, Instant begun, Instant now);
    void observeWait(const Request&, Instant from, Instant now);
    void observeContact(const trace::Event&);
    void abandonSilent(Instant now);
    bool reportFaultChange(const trace::Event&);
    [[nodiscard]] Instant oldest() const;

    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    OutageDetector m_outageDetector;
    EventId m_size{};
    std::vector<Request> m_all;
    std::vector<std::uint32_t> m_ended;
    std::set<std::uint32_t> m_running;
    std::map<EventId, std::uint32_t> m_queued; ///< by note
    boost::unordered_flat_map<std::uint64_t, std::uint32_t> m_numbers; ///< only for look-ups
    std::map<NodeId, Instant> m_silentSince; ///< since when the observer lacks a node's record
    std::vector<ExchangeEntry> m_exchanged{{}};
    std::vector<std::uint32_t> m_newest; ///< by request: a place in m_exchanged
    Instant m_sweptAt{};
    Duration m_maxAge{};
};

} // namespace lightcone::analysis::requests
