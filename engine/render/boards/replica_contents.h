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
        Stale, ///< another replica has a newer value
        Diverged, ///< written in a history that the leader does not have
        Sibling, ///< one of several concurrent values, none of which supersedes another
        Hint, ///< kept for another replica
    };
    std::string text;
    State state = State::Current;
    std::string remark{}; ///< the value's version, or the replica for which a hint is kept
    bool unwritten = false;
    std::size_t sibling = 0; ///< the value's index among its siblings, equal on all replicas
};

/// The data that the replicas of a run hold, as the replicas board reads it.
class ReplicaContents
{
public:
    explicit ReplicaContents(const BoardContext&);

    /// In chain order, if the replicas form a chain.
    std::vector<LogRow> replicas{};
    /// The members of the newest view, the primary or head first; empty if there is no view.
    std::vector<NodeId> view{};

    /// Returns the leader, or else the replica with the newest log. Returns nullptr if there are no
    /// logs.
    [[nodiscard]] const LogRow* newest() const;

    /// Returns the index from which the leader will replace the replica's entries, or 0 if it will
    /// replace none.
    [[nodiscard]] std::uint64_t firstDivergentIndex(const LogRow&) const;

    /// Returns true if the replica has a history that the leader does not have. Uses the card's
    /// condition "strays" if there is one, and compares the logs otherwise.
    [[nodiscard]] bool hasDiverged(const LogRow&) const;

    /// Returns how many bytes a replica without a log is behind the leader. Returns nullopt unless
    /// both are running.
    [[nodiscard]] std::optional<std::uint64_t> lagBytesOf(const LogRow&) const;

    /// Returns a selection of keys, starting with those that were written last or differ between
    /// the replicas.
    [[nodiscard]] std::vector<std::string> keys() const;
    [[nodiscard]] std::size_t maxKeyCount() const; ///< the max number of keys on one replica

    [[nodiscard]] bool isKnown(const LogRow&) const;
    [[nodiscard]] bool hasVersions() const { return !m_context.path("version").empty(); }
    [[nodiscard]] std::vector<ReplicaValue> valuesOf(const LogRow&, const std::string& key) const;

    /// Returns true if any two replicas have stored different values for the key.
    [[nodiscard]] bool differIn(const std::string& key) const;

    /// Returns a function for CellSource::read.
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
    /// Returns the index of the key's newest write, or 0 if there is none near the end of the log.
    [[nodiscard]] std::uint64_t lastWriteOf(const LogRow&, const std::string& key) const;
    /// Returns the key's value once the replica has applied its whole log; empty if there is none.
    [[nodiscard]] std::string finalValueOf(const LogRow&, const std::string& key) const;
    [[nodiscard]] bool isUnapplied(const LogRow&, std::uint64_t index) const;
    [[nodiscard]] std::string textOf(const describe::Value*) const;

    const BoardContext& m_context;
};

} // namespace lightcone::render
