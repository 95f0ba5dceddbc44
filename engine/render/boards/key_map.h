#pragma once

#include "engine/render/boards/board_context.h"

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

/// The data of the keys board, and the functions that its four views share.
namespace lightcone::render {

/// A part of the key space, between two positions from 0 to 1.
struct KeyPartition
{
    double from = 0;
    double to = 0;
    std::string begin{}; ///< in the protocol's terms
    std::uint64_t number = 0;
    NodeId owner{};
    NodeId movesTo{}; ///< now or later; none: it stays
};

/// The state of a node's copy of a partition.
enum class CopyState : std::uint8_t { Owned, Leaving, Arriving, Old };

struct PartitionCopy
{
    NodeId node{};
    std::uint64_t part = 0; ///< the partition's number; 0: the node's whole store
    CopyState copyState = CopyState::Owned;
    std::size_t keys = 0;
    bool isCurrent = false; ///< true if this is the copy of the partition that counts
};

struct StoredKey
{
    std::string name;
    std::string value;
    PartitionCopy copy;
};

struct KeyMap
{
    std::vector<KeyPartition> parts{};
    bool hasSizes = false; ///< true if the partitions have sizes
    const trace::NodeState* mapOwner = nullptr; ///< the node whose state lists the partitions
    std::vector<const trace::NodeState*> holders{};
    std::vector<PartitionCopy> copies{};
    std::vector<StoredKey> keys{}; ///< at most about a hundred for each node
    std::size_t total = 0; ///< the number of keys in all current copies

    std::set<std::string> touched{}; ///< the keys that the newest request touched
    std::vector<NodeId> asked{}; ///< the nodes asked for that request, if its reply lists them
    std::string hotKey{}; ///< a key that many of the recent requests were for
    double hotKeyShare = 0;

    [[nodiscard]] const KeyPartition* part(std::uint64_t number) const;
    [[nodiscard]] double shareOf(NodeId owner) const;
};

/// Reads the key map from the nodes' states. `parts` is empty if no node lists any partitions.
KeyMap keyMapOf(const BoardContext&);

/// Returns the partitions that a node's state has at the path for that meaning.
std::vector<KeyPartition> partitionsAt(const BoardContext&, const trace::NodeState&,
                                       std::string_view meaning);

/// Returns the prefix of a key that decides its partition: up to the card's separator, if any.
std::string_view partitionKeyOf(const BoardContext&, std::string_view key);

/// Returns the key's position in the hash space, from 0 to 1. Returns nullopt if the card names no
/// hash that the board knows.
std::optional<double> hashPosition(const BoardContext&, std::string_view key);

/// Returns the partition that contains this point. The partitions must be ordered by `begin`.
const KeyPartition& partitionContaining(const KeyMap&, std::string_view point);

/// These return the source of a key's or a partition's cell, which decides where a click leads.
CellSource cellOfKey(const BoardContext&, const StoredKey&);
CellSource cellOfPartition(const BoardContext&, const KeyMap&, const KeyPartition&);

/// Counts the keys that have moved since a node last joined or left, and those that will still
/// move.
struct KeyMoves
{
    NodeId changed{};
    bool joins = false;
    std::uint64_t moved = 0;
    std::uint64_t moving = 0;
};
KeyMoves movesOf(const BoardContext&, const KeyMap&);

/// Draws keyMovesText(), and below it a dot for each key. The dots of moving keys are filled.
void drawKeyMoves(BoardContext&, const KeyMap&, const Rect& room);

/// Returns the lines that apply, such as "s4 joins" and "7 of 30 keys move".
std::vector<std::string> keyMovesText(const BoardContext&, const KeyMap&);

/// A key, drawn as a small cell.
struct KeyChip
{
    const StoredKey* key = nullptr;
    CellStyle style{};
    std::string name{};
    bool dimmed = false; ///< true if the last request read other keys
};
KeyChip chipOf(const BoardContext&, const KeyMap&, const StoredKey&);
void drawChip(BoardContext&, const Rect&, const KeyChip&);

/// Fills `room` with chips, line by line. `all` is the total number of keys; the keys that do not
/// fit are shown as a count.
void drawKeyChips(BoardContext&, const Rect& room, std::span<const KeyChip>, std::size_t all);

/// Draws a node's name, and below it the node's state, load and lease as far as they fit.
void drawNodeSummary(BoardContext&, const KeyMap&, const trace::NodeState&, const Rect& room);

/// Draws a row of keys for each node.
void drawKeyRows(BoardContext&, const KeyMap&, const Rect& room);

// One file for each view.
void drawKeyRing(BoardContext&, const KeyMap&);
void drawKeyRanges(BoardContext&, const KeyMap&);
void drawKeyTable(BoardContext&, const KeyMap&);

} // namespace lightcone::render
