#pragma once

#include "engine/node/loss.h"
#include "engine/protocols/partitioning/ledger.h"

#include <boost/container/small_vector.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// Records the responses that clients got, and checks whether they are consistent.
namespace lightcone::protocols::partitioning {

/// The logical time of an observation: the number of the step.
using Tick = std::uint64_t;

/// The value of a key according to a response.
struct ObservedValue
{
    bool anything = false; ///< true if the key had a value, but which one is unknown
    std::optional<std::string> value{}; ///< nullopt: the key was absent

    [[nodiscard]] bool matches(const std::optional<std::string>& held) const
    {
        return anything ? held.has_value() : held == value;
    }
    [[nodiscard]] std::string text() const
    {
        return anything ? "something" : value.value_or("nothing");
    }
};

/// Returns what the result reveals about the key's value before the operation. Returns nullopt if
/// it reveals nothing, as for a Put.
std::optional<ObservedValue> observedValueOf(const kv::Operation&, const kv::Result&);

/// The values of one key, and when operations wrote and read them. The responses are correct if
/// some order of the values explains them. One value certainly precedes another if an operation on
/// the first ended before an operation on the second began. So an order exists unless two values
/// precede each other.
class KeyHistory
{
public:
    using Value = std::optional<std::string>;

    /// Records that a write was executed. A second call with the same request is a retry, and is
    /// ignored.
    void write(RequestId request, Value value, Tick begun);

    /// Records that the write's client got its response.
    void acknowledge(RequestId request, Tick now);

    /// Returns true if an operation that began at `begun` may have seen this value.
    [[nodiscard]] bool allows(const ObservedValue& value, Tick begun) const;

    /// Records the response to an operation that saw this value.
    void read(const ObservedValue& value, Tick begun, Tick now);

    /// Returns the value that the key is known to have had before `begun`, for a violation's text.
    [[nodiscard]] std::string valueBefore(Tick begun) const;

    /// Returns the executed writes that are certainly missing if the key has this value now.
    [[nodiscard]] std::vector<RequestId> missingWrites(const Value& value) const;

    /// Records that a node was lost together with its writes, and that the key has this value from
    /// now on.
    void resetAfterLoss(Value value, Tick now);

    [[nodiscard]] auto remembered() const { return std::tie(m_versions, m_forgets); }

private:
    static constexpr Tick never = ~Tick{0};

    struct Version
    {
        RequestId request{}; ///< the write that made it; empty if no client can retry that write
        Value value{};
        Tick ended = never; ///< when the first operation on this version completed
        Tick begun = 0; ///< when the newest operation on this version began
    };

    using Indexes = boost::container::small_vector<std::size_t, 4>;
    [[nodiscard]] Indexes candidates(const ObservedValue& value, Tick begun) const;

    std::vector<Version> m_versions{{{}, {}, 0, 0}};
    bool m_forgets = false; ///< true if the oldest versions were removed
};

/// The history of the clients' operations, as observed at routers and storage nodes.
class ClientHistory
{
public:
    struct Invocation
    {
        std::uint32_t sequence = 0;
        Tick begun = 0;
        std::optional<kv::Operation> operation{};
        std::optional<Query> query{};
    };

    void observe(const Step& step, EventId event = {});

    /// Returns the request's invocation, or nullptr unless it is the client's newest request.
    [[nodiscard]] const Invocation* find(RequestId id) const;
    [[nodiscard]] const KeyHistory& history(const std::string& key) const;
    [[nodiscard]] const std::map<std::string, KeyHistory>& keys() const { return m_keys; }

    /// Returns the writes that were lost with their nodes.
    [[nodiscard]] const std::vector<node::Loss>& losses() const { return m_losses.list; }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_now, m_invocations, m_keys, m_granted, m_losses);
    }

private:
    void recordInvocations(const Step& step);
    void recordExecutions(const Step& step);
    void recordResponses(const Step& step);
    void forgetLost(const Step& step, EventId event);

    Tick m_now = 0;
    std::map<NodeId, Invocation> m_invocations; ///< each client's newest operation
    std::map<std::string, KeyHistory> m_keys;
    std::map<ShardId, Epoch> m_granted; ///< the newest change that replaced a lost owner
    node::Losses m_losses;
};

/// Returns the key's value according to a scan. The cells must be sorted by key.
ObservedValue observedValueOf(const Found& found, const std::string& key);

/// Returns true if a scan or projection includes the key.
bool queryIncludes(const Query& query, const std::string& key);

} // namespace lightcone::protocols::partitioning
