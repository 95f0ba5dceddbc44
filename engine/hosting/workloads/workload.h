#pragma once

#include "engine/check/history.h"
#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/card.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::hosting {

/// What a client asked a node, and how it ended. Failed: it certainly did not happen.
struct Operation
{
    std::uint64_t process = 0; ///< runs one operation at a time
    NodeId node{};
    boost::json::object asked{};
    boost::json::object answer{}; ///< if it ended well
    checking::Ending ending = checking::Ending::Unknown;
    bool last = false; ///< one of the reads after the network has healed
    EventId request{};
    EventId reply{};
    Instant at{};
    Instant until{};
};

/// An operation that breaks a rule of the workload.
struct Breach
{
    std::string rule; ///< the name of an InvariantCard
    EventId event{}; ///< where to look
    std::string text{};

    /// A value that has not reached some nodes.
    std::optional<std::int64_t> value{};
    std::vector<NodeId> missing{};
};

struct Verdict
{
    std::vector<Breach> breaches{};
    std::string summary{}; ///< what was judged: "248 values in the last read of 5 nodes"
};

/// Judges the operations of one run.
class Judge
{
public:
    Judge() = default;
    Judge(const Judge&) = delete;
    Judge& operator=(const Judge&) = delete;
    virtual ~Judge() = default;

    [[nodiscard]] virtual std::vector<node::InvariantCard> rules() const = 0;
    virtual void begun(const Operation&) { }
    virtual void ended(const Operation&) = 0;

    /// The verdict on everything so far.
    [[nodiscard]] virtual Verdict verdict() const = 0;

    /// Rules of all workloads.
    static constexpr std::string_view formRule = "answers have the workload's form";
    static constexpr std::string_view answerRule = "every kind of request is answered";
};

/// A workload of Maelstrom: what clients ask, and how it is judged.
struct Workload
{
    std::string_view name;
    std::string_view text;
    std::uint32_t clients = 1; ///< for each node
    bool topology = false; ///< nodes are told their neighbours
    bool readsAtEnd = false; ///< it is judged by what all nodes hold in the end

    /// The request with that number.
    boost::json::object (*next)(Dice&, std::uint64_t number) = nullptr;
    std::unique_ptr<Judge> (*judge)() = nullptr;
};

std::span<const Workload> workloads();

/// nullptr if there is none of that name.
const Workload* findWorkload(std::string_view name);

/// The requests that a person can send by hand.
std::vector<node::RequestCard> requestsOf(const Workload&);

/// The body of a request from its words: "cas 1 2 3". `fresh` is used if a value of a set is left
/// out.
Result<boost::json::object> readRequest(const Workload&, std::string_view words,
                                        std::int64_t fresh);

// The judges, for the table of workloads.
std::unique_ptr<Judge> echoJudge();
std::unique_ptr<Judge> uniqueJudge();
std::unique_ptr<Judge> broadcastJudge();
std::unique_ptr<Judge> setJudge();
std::unique_ptr<Judge> counterJudge();
std::unique_ptr<Judge> storeJudge();

} // namespace lightcone::hosting
