#pragma once

#include "engine/render/boards/log_row.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// One value that a replica has for a key.
struct ReplicaValue
{
    enum class State : std::uint8_t {
        Current,
        Unapplied, ///< in the replica's log, and not yet applied
        Stale, ///< another replica has a newer one
        Diverged, ///< written in a history that the leader does not have
        Sibling, ///< one of several, of which none replaces another
        Hint, ///< kept for another replica
    };
    std::string text;
    State state = State::Current;
    std::string remark{}; ///< its version, or for whom it is kept
    bool unwritten = false;
    std::size_t sibling = 0; ///< its number among the siblings, equal on all replicas
};

/// What the replicas of a run hold, as the board of replicas reads it.
class ReplicaContents
{
public:
    explicit ReplicaContents(const BoardContext&);

    /// In the order of the chain, if they form one.
    std::vector<LogRow> replicas{};
    /// The members of the newest view, the primary or head first; empty if there is no view.
    std::vector<NodeId> view{};

    /// The leader, or else the replica with the newest log; nullptr without logs.
    [[nodiscard]] const LogRow* newest() const;

    /// The index from which the leader will replace the replica's entries; 0 if it will not.
    [[nodiscard]] std::uint64_t firstDivergentIndex(const LogRow&) const;

    /// Whether it has a history that the leader does not have, by its log or by its own word.
    [[nodiscard]] bool hasDiverged(const LogRow&) const;

    /// For copies without a log: how far a running one is behind a running leader.
    [[nodiscard]] std::optional<std::uint64_t> lagBytesOf(const LogRow&) const;

    /// Some keys: first those that were written last or differ between the replicas.
    [[nodiscard]] std::vector<std::string> keys() const;
    [[nodiscard]] std::size_t maxKeyCount() const; ///< of one replica

    [[nodiscard]] bool isKnown(const LogRow&) const;
    [[nodiscard]] bool hasVersions() const { return !m_context.path("version").empty(); }
    [[nodiscard]] std::vector<ReplicaValue> valuesOf(const LogRow&, const std::string& key) const;

    /// Whether two replicas have stored different values for the key.
    [[nodiscard]] bool differIn(const std::string& key) const;

    /// See Cell::read.
    [[nodiscard]] std::function<std::string(const describe::Value&)>
    readerOf(const std::string& key, ReplicaValue::State) const;

private:
    struct Version
    {
        const describe::Value* value;
        NodeId heldFor{};
    };

    [[nodiscard]] const describe::Value* storeOf(const LogRow&) const;
    [[nodiscard]] std::vector<Version> versionsOf(const LogRow&, const std::string& key) const;
    [[nodiscard]] bool supersedes(const describe::Value& newer, const describe::Value& older) const;
    [[nodiscard]] std::vector<ReplicaValue> classifyVersions(const LogRow&,
                                                             const std::string& key) const;
    /// The index of the newest write of the key near the end of the log; 0 if there is none.
    [[nodiscard]] std::uint64_t lastWriteOf(const LogRow&, const std::string& key) const;
    /// The value of the key once the replica has applied its whole log; empty if there is none.
    [[nodiscard]] std::string finalValueOf(const LogRow&, const std::string& key) const;
    [[nodiscard]] bool isUnapplied(const LogRow&, std::uint64_t index) const;
    [[nodiscard]] std::string textOf(const describe::Value*) const;

    const BoardContext& m_context;
};

} // namespace lightcone::render
