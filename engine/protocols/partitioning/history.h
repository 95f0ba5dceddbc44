#pragma once

#include "engine/node/loss.h"
#include "engine/protocols/partitioning/ledger.h"

#include <boost/container/small_vector.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The answers that clients got, and whether they are possible.
namespace lightcone::protocols::partitioning {

/// The time of an observation: the number of the step.
using Tick = std::uint64_t;

/// The value of a key according to an answer.
struct ObservedValue
{
    bool anything = false; ///< some value, which is not known
    std::optional<std::string> value{}; ///< none: the key was absent

    [[nodiscard]] bool matches(const std::optional<std::string>& held) const
    {
        return anything ? held.has_value() : held == value;
    }
    [[nodiscard]] std::string text() const
    {
        return anything ? "something" : value.value_or("nothing");
    }
};

/// What the answer says about the key's value before the operation; none for a Put.
std::optional<ObservedValue> observedValueOf(const kv::Operation&, const kv::Result&);

/// The values of one key, and when operations wrote and read them. Answers are correct if some
/// order of the values explains them. One value certainly precedes another if an operation on it
/// ended before an operation on the other began. So an order exists unless two values precede each
/// other.
class KeyHistory
{
public:
    using Value = std::optional<std::string>;

    /// A write was executed. The same write again is a retry.
    void write(RequestId request, Value value, Tick begun);

    /// The client of a write was answered.
    void acknowledge(RequestId request, Tick now);

    /// Whether an operation that began at `begun` may have seen this value.
    [[nodiscard]] bool allows(const ObservedValue& value, Tick begun) const;

    /// An operation that saw this value was answered.
    void read(const ObservedValue& value, Tick begun, Tick now);

    /// The value that the key is known to have had before `begun`, for messages.
    [[nodiscard]] std::string valueBefore(Tick begun) const;

    /// The executed writes that the key certainly lacks if it has this value now.
    [[nodiscard]] std::vector<RequestId> missingWrites(const Value& value) const;

    /// A node was lost together with its writes: from now on the key has this value.
    void resetAfterLoss(Value value, Tick now);

    [[nodiscard]] auto remembered() const { return std::tie(m_versions, m_forgets); }

private:
    static constexpr Tick never = ~Tick{0};

    struct Version
    {
        RequestId request{}; ///< its writer; none: nobody who may retry
        Value value{};
        Tick ended = never; ///< when the first operation on it was answered
        Tick begun = 0; ///< when the newest operation on it began
    };

    using Indexes = boost::container::small_vector<std::size_t, 4>;
    [[nodiscard]] Indexes candidates(const ObservedValue& value, Tick begun) const;

    std::vector<Version> m_versions{{{}, {}, 0, 0}};
    bool m_forgets = false; ///< the oldest versions were removed
};

/// The operations of a run's clients, as routers and storage nodes show them.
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

    /// A client's newest operation; nullptr for an older one.
    [[nodiscard]] const Invocation* find(RequestId id) const;
    [[nodiscard]] const KeyHistory& history(const std::string& key) const;
    [[nodiscard]] const std::map<std::string, KeyHistory>& keys() const { return m_keys; }

    /// The writes that went with lost nodes.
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
    std::map<NodeId, Invocation> m_invocations; ///< by client, the newest
    std::map<std::string, KeyHistory> m_keys;
    std::map<ShardId, Epoch> m_granted; ///< the newest change that replaced a lost owner
    node::Losses m_losses;
};

/// What a scan says about a key. The cells must be sorted by key.
ObservedValue observedValueOf(const Found& found, const std::string& key);

/// Whether a scan or a projection includes that key.
bool queryIncludes(const Query& query, const std::string& key);

} // namespace lightcone::protocols::partitioning
