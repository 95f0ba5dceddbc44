#pragma once

#include "engine/node/step.h"
#include "engine/protocols/replication/replication.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Shared by the invariants: access to a step, and memory of a run.
namespace lightcone::protocols::replication {

using node::PerPlace;
using node::Verdict;

class Step : public node::Step<Replication>
{
public:
    using node::Step<Replication>::Step;

    /// Whether the step was made by a node of that strategy, and its state is known.
    [[nodiscard]] bool hasStrategy(Strategy strategy) const
    {
        return there() && parameters().strategy == strategy;
    }
    [[nodiscard]] const Parameters& parameters() const { return machine().parameters(); }

    /// Calls function(request, reply) for the requests that the step answered successfully.
    template <class Function>
    void forEachSuccess(Function function) const
    {
        forEachAnswer([&](RequestId request, node::Answer answer, const Reply* body) {
            if (answer == node::Answer::Done && body != nullptr) {
                function(request, *body);
            }
        });
    }
};

/// The writes that clients were told about. A reply leaves when the node's disk has everything that
/// it wrote before, so a crash can still prevent it. Each invariant that needs this keeps its own
/// copy.
class Acknowledgements
{
public:
    struct Write
    {
        RequestId request{};
        Token position{}; ///< its position in the log
        Instant at{}; ///< when the client was told
        NodeId by{};
        std::string key{};
        std::optional<std::string> value{}; ///< the key's value after it; none: no value
        bool changed = false; ///< whether it changed something: false for deleting an absent key
        Token executed{}; ///< the position of the copy that took effect: the first one in this log
        bool isRetry = false; ///< some log has had another copy
    };

    struct StepResponses
    {
        std::vector<Write> acknowledged{}; ///< writes that this step answers
        std::vector<Write> settled{}; ///< writes whose replies have left by now
        std::vector<RequestId> reads{}; ///< reads that this step answers
    };
    StepResponses observe(const Step& step);

    [[nodiscard]] auto remembered() const { return std::tie(m_asked, m_waiting, m_applied); }

private:
    struct RequestedWrite
    {
        Command command{};
        std::vector<Token> positions{}; ///< its positions: a retry is in the log twice
    };

    void recordPositions(const Step& step);

    std::map<RequestId, RequestedWrite> m_asked;
    std::vector<Write> m_waiting; ///< answered, but the reply may not have left
    PerPlace<Index> m_applied;
};

/// "n1", for messages.
std::string nameOf(NodeId node);

/// "put x=1", for messages.
std::string textOf(const Entry& entry);

// These functions add the invariants that use this header.
void addServingInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addLogInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addReadInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addQuorumInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    node::InvariantCard card{std::move(name), std::move(text), std::move(source)};
    list.push_back(std::make_unique<node::HostedInvariant<Checker>>(std::move(card), Checker()));
}

} // namespace lightcone::protocols::replication
