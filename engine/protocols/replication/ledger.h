#pragma once

#include "engine/node/step.h"
#include "engine/protocols/replication/replication.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Helpers that the invariants share: access to a step, and a record of acknowledged writes.
namespace lightcone::protocols::replication {

using node::PerPlace;
using node::Verdict;

class Step : public node::Step<Replication>
{
public:
    using node::Step<Replication>::Step;

    /// Returns true if the state of the step's node is known and the node uses this strategy.
    [[nodiscard]] bool hasStrategy(Strategy strategy) const
    {
        return there() && parameters().strategy == strategy;
    }
    [[nodiscard]] const Parameters& parameters() const { return machine().parameters(); }

    /// Calls function(request, reply) for each successful response that the step sends.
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

/// Tracks the writes that were acknowledged to clients. A reply leaves a node only when the node's
/// earlier writes are on disk, so a crash can still prevent it. Each invariant that needs this
/// class has its own instance.
class Acknowledgements
{
public:
    struct Write
    {
        RequestId request{};
        Token position{}; ///< the write's position in the log
        Instant at{}; ///< when the write was acknowledged
        NodeId by{};
        std::string key{};
        std::optional<std::string> value{}; ///< the key's value after the write; nullopt: absent
        bool changed = false; ///< false if the write had no effect, such as deleting an absent key
        /// Position of the copy that took effect, which is the first copy in this log.
        Token executed{};
        bool isRetry = false; ///< true if some log has held another copy of the request
    };

    struct StepResponses
    {
        std::vector<Write> acknowledged{}; ///< writes that this step acknowledges
        std::vector<Write> settled{}; ///< writes whose replies have left by now
        std::vector<RequestId> reads{}; ///< reads to which this step responds
    };
    StepResponses observe(const Step& step);

    [[nodiscard]] auto remembered() const { return std::tie(m_asked, m_waiting, m_applied); }

private:
    struct RequestedWrite
    {
        Command command{};
        std::vector<Token> positions{}; ///< several positions if the request was retried
    };

    void recordPositions(const Step& step);

    std::map<RequestId, RequestedWrite> m_asked;
    std::vector<Write> m_waiting; ///< acknowledged, but the reply may not have left yet
    PerPlace<Index> m_applied;
};

/// Formats a node for a violation's text, such as "n1".
std::string nameOf(NodeId node);

/// Formats an entry for a violation's text, such as "put x=1".
std::string textOf(const Entry& entry);

// Each of these functions appends one group of invariants to the list.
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
