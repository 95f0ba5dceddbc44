#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/zipf.h"
#include "engine/node/protocol.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

/// Generates requests for many clients, using only a protocol's card.
namespace lightcone::node {

/// When a load's operations begin.
enum class Loop : std::uint8_t {
    Closed, ///< when the previous operation has ended and the client's interval is over
    Even, ///< open loop: one operation per interval, regardless of earlier ones
    Poisson, ///< open loop: at random times, on average one operation per interval
};

/// How keys are chosen.
struct KeyChoice
{
    enum class Kind : std::uint8_t {
        Uniform, ///< all equally often
        Zipf, ///< key i with a probability proportional to 1 / i^skew
        Hot, ///< the first hotKeys of all keys get hotShare of the requests
    };
    Kind kind = Kind::Uniform;
    double skew = 0.99; ///< for Zipf, from 0 to 10
    double hotKeys = 0.1; ///< for Hot, from 0 to 1; at least one key
    double hotShare = 0.9; ///< for Hot, from 0 to 1
    friend bool operator==(const KeyChoice&, const KeyChoice&) = default;
};

/// The fields with Facet::Content that generated requests copy from their sample.
enum class KeptContents : std::uint8_t {
    None, ///< each request gets new contents
    Amounts, ///< whole numbers are copied, and texts are new
    All,
};

/// A request type of a mix and its relative frequency.
struct RequestShare
{
    describe::Value sample; ///< a value of the card's request shape, as a template
    double weight = 1;
    KeptContents kept = KeptContents::None;
};

struct WorkloadPlan
{
    std::vector<RequestShare> mix; ///< at least one element
    std::uint64_t keys = 5; ///< 0: requests keep the keys of their samples
    KeyChoice choice{};
    std::string keyPrefix = "k"; ///< for keys that are strings
    std::size_t length = 0; ///< the minimum length of values that are strings
    Dice dice{};
};

/// Generates requests by number, starting at 0. The request types follow the mix. Fields with
/// Facet::Key get one of the plan's keys, all different within a request. Fields with
/// Facet::Content get a new value each time, unless their share keeps them. Other fields are copied
/// from the sample. A Workload is immutable.
class Workload
{
public:
    /// Creates a workload. Returns an error if the protocol does not accept a request of the mix.
    static Result<std::shared_ptr<const Workload>> make(const Protocol&, WorkloadPlan);

    /// Returns the request with this number. The result does not depend on earlier calls.
    [[nodiscard]] PayloadPtr body(std::uint64_t number) const;

    [[nodiscard]] const std::vector<RequestShare>& mix() const { return m_plan.mix; }

    /// Returns all keys that the requests can use.
    [[nodiscard]] std::vector<std::string> keys() const;

private:
    class Filling;

    Workload(const Protocol&, WorkloadPlan);
    [[nodiscard]] const RequestShare& choose(Dice&) const;
    [[nodiscard]] Result<PayloadPtr> fill(const RequestShare&, std::uint64_t number, Dice&) const;
    [[nodiscard]] std::uint64_t keyOf(Dice&) const;

    /// The first `early` requests share one random sequence. Each later request has its own
    /// sequence, so that it can be generated directly.
    static constexpr std::uint64_t early = 1024;

    const Protocol* m_protocol;
    WorkloadPlan m_plan;
    double m_weights = 0;
    std::uint64_t m_hot = 1; ///< the number of hot keys
    Zipf m_zipf;
    std::vector<PayloadPtr> m_early;
};

using WorkloadPtr = std::shared_ptr<const Workload>;

/// A load on real nodes.
struct LoadPlan
{
    std::uint32_t clients = 16;
    Duration lasts = std::chrono::seconds(10); ///< zero: until `operations` are done
    std::uint64_t operations = 0; ///< the max number of operations; 0: no limit
    Duration warmUp{}; ///< the initial time that is not measured

    /// In an open loop, latency counts from the intended start of an operation, so that a stall is
    /// not hidden (Tene, coordinated omission).
    Loop loop = Loop::Closed;
    /// Per client in a closed loop, for all clients together in an open loop; zero: as fast as
    /// responses arrive.
    Duration interval{};
    std::function<Duration(Dice&)> think{}; ///< for a closed loop: the pause before each operation
    Dice dice{}; ///< for `think` and Poisson arrivals
    WorkloadPtr workload{};
};

} // namespace lightcone::node
