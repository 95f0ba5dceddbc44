#pragma once

#include "engine/trace/trace.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// A reference implementation that derives the clients' outcomes directly from the events. It
/// shares no code with the analysis, and does not read the protocols' cards.
namespace lightcone::test {

using namespace std::chrono_literals;

/// One client request and its outcome.
struct Asked
{
    static constexpr std::uint64_t never = UINT64_MAX;

    // Event numbers.
    std::uint64_t first = never;
    std::uint64_t begin = never;
    std::uint64_t end = never;

    Instant wanted{};
    Instant begun{};
    Instant tried{};
    Instant ended{}; ///< the end of the run if the request is pending
    Instant firstFault = Instant::max(); ///< the time of the run's first fault
    std::uint32_t tries = 0;
    std::string_view outcome = "underWay";
    std::string type{};
    std::string key{};
    std::string value{}; ///< written or read; empty: absent
    std::string result{}; ///< the key-value store's outcome, such as "found"
    bool isStale = false;
    /// True if the last attempt spans a recovery, and no fault has followed.
    bool spansRecovery = false;
    /// True if the store keeps siblings, so a deletion need not replace a value.
    bool hasSiblings = false;

    [[nodiscard]] Duration latency() const { return ended - wanted; }
    [[nodiscard]] bool succeeded() const { return outcome == "succeeded"; }
    [[nodiscard]] bool isAnswered() const { return end != never && outcome != "unknown"; }
    [[nodiscard]] bool wentWrong() const { return isStale || (end != never && !succeeded()); }
    [[nodiscard]] bool isOfLoad() const { return type != "Slow" && type != "Fail"; }
    [[nodiscard]] bool touches(Instant from, Instant to) const
    {
        return wanted <= to && ended >= from;
    }
};

class PlainCount final : public trace::EventSink
{
public:
    void record(EventId id, trace::Event event) override
    {
        using trace::Kind;
        if (event.kind == Kind::Restart || event.kind == Kind::Resume || event.kind == Kind::Heal) {
            m_recovered = event.at;
        } else if (event.kind == Kind::Crash || event.kind == Kind::Pause || event.kind == Kind::Cut
                   || event.kind == Kind::Rule) {
            m_recovered = {};
            m_firstFault = std::min(m_firstFault, event.at);
        }
        if (!isClient(event.node)) {
            return;
        }
        if (event.kind == Kind::Note && event.detail == trace::queuedDetail) {
            m_inLine[id] = m_all.size();
            m_all.push_back({.first = id.value, .wanted = event.at});
        } else if (event.kind == Kind::Request) {
            begin(id, event);
        } else if (event.kind == Kind::Send) {
            auto& asked = m_all[m_ofClient.at(event.node)];
            ++asked.tries;
            asked.tried = event.at;
        } else if (event.kind == Kind::Reply) {
            auto& asked = m_all[m_ofClient.at(event.node)];
            end(asked, id, event);
            asked.spansRecovery = asked.tried < m_recovered;
        }
    }

    /// Returns all requests, in the order in which clients first wanted to send them.
    std::vector<Asked> finish(Instant now)
    {
        for (auto& asked : m_all) {
            asked.ended = asked.end == Asked::never ? now : asked.ended;
            asked.firstFault = m_firstFault;
            asked.isStale = asked.type.starts_with("Get")
                && (asked.result == "found" || asked.result == "notFound") && isStale(asked);
        }
        return std::move(m_all);
    }

private:
    static std::string textAt(const describe::Value& body, std::string_view field)
    {
        const auto* value = body.find(field);
        const bool isText = value != nullptr && value->held().exists()
            && value->held().kind() == describe::ShapeKind::Text;
        return isText ? value->held().asText() : "";
    }

    void begin(EventId id, const trace::Event& event)
    {
        const auto queued = m_inLine.extract(event.cause);
        if (!queued) {
            m_all.push_back({.first = id.value, .wanted = event.at});
        }
        auto& asked = m_all[m_ofClient[event.node] = queued ? queued.mapped() : m_all.size() - 1];
        const auto body = event.payload->describe();
        asked.begin = id.value;
        asked.begun = event.at;
        asked.type = event.payload->name();
        asked.key = textAt(body, "key");
        asked.value = textAt(body, "value");
    }

    static void end(Asked& asked, EventId id, const trace::Event& event)
    {
        asked.end = id.value;
        asked.ended = event.at;
        if (const auto answer = node::Answer{event.detail}; answer != node::Answer::Done) {
            asked.outcome = answer == node::Answer::Unknown ? "unknown" : "refused";
            return;
        }
        const auto type = event.payload->name();
        const auto body = event.payload->describe();
        const bool fails =
            type == "Aborted" || (type == "Ended" && body.find("state")->name() != "completed");
        asked.outcome = fails ? "failed" : "succeeded";
        asked.hasSiblings = body.find("outcome") != nullptr && body.find("values") != nullptr;
        if (type == "Result" || type == "Sight"
            || (asked.hasSiblings
                && (!asked.type.starts_with("Get")
                    || body.find("values")->children().size() < 2))) {
            asked.result = body.find("outcome")->name();
            asked.value = asked.type.starts_with("Get") ? textAt(body, "value") : asked.value;
        }
    }

    /// Whether an acknowledged write lies entirely after all writes of the returned value, and
    /// before the read.
    [[nodiscard]] bool isStale(const Asked& read) const
    {
        std::uint64_t written = 0;
        std::uint64_t replaced = 0;
        for (const auto& write : m_all) {
            if (write.begin > read.end || write.key != read.key || write.type.starts_with("Get")
                || write.result == "notFound") {
                continue;
            }
            const auto acknowledged = write.result == "done" ? write.end : Asked::never;
            if (write.value == read.value) {
                written = std::max(written, acknowledged);
            } else if (acknowledged < read.begin && !(write.hasSiblings && write.value.empty())) {
                replaced = std::max(replaced, write.begin);
            }
        }
        return written < replaced;
    }

    std::vector<Asked> m_all;
    Instant m_firstFault = Instant::max();
    Instant m_recovered{};
    std::map<EventId, std::size_t> m_inLine;
    std::map<NodeId, std::size_t> m_ofClient;
};

/// An interval in which clients sent requests and none succeeded.
struct Asking
{
    Instant from{};
    Instant to{};
    bool hasWaited = false;
    int failures = 0;
    /// When the first request that is new in this interval was wanted.
    std::optional<Instant> firstNew{};
};
using Spans = std::vector<Asking>;

/// Appends the outages between two successful requests. `before` and `next` may be nullptr.
inline void addOutages(Spans& found, const std::vector<Asked>& all, const Asked* before,
                       const Asked* next, Duration timeout, bool isStart)
{
    Spans times;
    const auto last = next != nullptr ? next->end : Asked::never;
    for (const auto& asked : all) {
        if (!asked.isOfLoad() || asked.first > last
            || (before != nullptr && asked.end <= before->end)) {
            continue;
        }
        const auto from = before != nullptr ? std::max(asked.wanted, before->ended) : asked.wanted;
        const auto to = next != nullptr ? std::min(asked.ended, next->ended) : asked.ended;
        if (times.empty() || from - times.back().to > 1s) {
            times.push_back({from, to});
        }
        times.back().to = std::max(times.back().to, to);
        times.back().hasWaited |= to - from > timeout;
        times.back().failures += asked.end < last && !asked.succeeded() ? 1 : 0;
        if (before == nullptr || asked.first > before->end) {
            times.back().firstNew = times.back().firstNew.value_or(asked.wanted);
        }
    }
    // No outage if old requests hang while new requests are served in time.
    if (next != nullptr && times.back().failures == 0 && times.back().firstNew
        && next->wanted >= *times.back().firstNew
        && next->ended - *times.back().firstNew <= timeout) {
        times.pop_back();
    }
    for (const auto& time : times) {
        const bool mayBeUsual = isStart && time.to - timeout <= all.front().firstFault;
        if (time.to - time.from > timeout * (mayBeUsual ? 10 : 1)
            && (time.hasWaited || time.failures >= 5)) {
            found.push_back(time);
        }
    }
}

inline Spans outagesOf(const std::vector<Asked>& all)
{
    std::map<std::uint64_t, const Asked*> successes{{Asked::never, nullptr}};
    for (const auto& asked : all) {
        if (asked.succeeded() && asked.isOfLoad()) {
            successes[asked.end] = &asked;
        }
    }
    Spans found;
    std::vector<Duration> tries;
    std::vector<Duration> typical;
    const Asked* before = nullptr;
    bool isStart = true;
    for (const auto& [end, next] : successes) {
        std::vector newest(typical.size() > 5 ? typical.end() - 5 : typical.begin(), typical.end());
        std::ranges::sort(newest);
        std::vector first(tries.begin(), tries.size() > 9 ? tries.begin() + 9 : tries.end());
        std::ranges::sort(first);
        addOutages(found, all, before, next,
                   typical.empty() ? 100ms
                                   : std::max<Duration>(
                                       {100ms, 4 * first[first.size() / 2], 2 * newest.front()}),
                   isStart);
        if (next != nullptr) {
            tries.push_back(next->ended - next->tried);
            const auto isUnderWay = [at = end](const Asked& each) {
                return each.isOfLoad() && each.first < at && each.end > at;
            };
            isStart = isStart && tries.size() < 9 && next->ended < next->firstFault
                && std::ranges::any_of(all, isUnderWay);
            if (!next->spansRecovery) {
                typical.push_back(tries.back());
            }
        }
        before = next;
    }
    return found;
}

/// Returns the requests of the run as if it ended at `until`.
inline std::vector<Asked> askedIn(const trace::Trace& trace, Instant until)
{
    PlainCount count;
    trace::forEach(trace, EventId(1), trace::eventAt(trace, until),
                   [&](EventId id, const trace::Event& event) { count.record(id, event); });
    return count.finish(until);
}

} // namespace lightcone::test
