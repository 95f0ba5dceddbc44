#pragma once

#include "engine/render/boards/board_context.h"

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

/// What the board of keys knows, and what its four shapes share.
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

/// What a node's copy of a part is.
enum class CopyState : std::uint8_t { Owned, Leaving, Arriving, Old };

struct PartitionCopy
{
    NodeId node{};
    std::uint64_t part = 0; ///< its number; 0: the node's whole store
    CopyState copyState = CopyState::Owned;
    std::size_t keys = 0;
    bool isCurrent = false; ///< of all copies of its part, this one counts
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
    bool hasSizes = false; ///< the parts have sizes
    const trace::NodeState* mapOwner = nullptr; ///< the node that tells the parts
    std::vector<const trace::NodeState*> holders{};
    std::vector<PartitionCopy> copies{};
    std::vector<StoredKey> keys{}; ///< at most about a hundred of each node
    std::size_t total = 0; ///< all keys of the current copies

    std::set<std::string> touched{}; ///< by the newest request
    std::vector<NodeId> asked{}; ///< for it, if its reply says so
    std::string hotKey{}; ///< a key that many of the last requests were for
    double hotKeyShare = 0;

    [[nodiscard]] const KeyPartition* part(std::uint64_t number) const;
    [[nodiscard]] double shareOf(NodeId owner) const;
};

/// It has no parts if no node tells any.
KeyMap keyMapOf(const BoardContext&);

/// The parts in a node's state at the path of that meaning.
std::vector<KeyPartition> partitionsAt(const BoardContext&, const trace::NodeState&,
                                       std::string_view meaning);

/// The part of a key that decides where it lies.
std::string_view partitionKeyOf(const BoardContext&, std::string_view key);

/// From 0 to 1; nothing if the card names no hash that the board knows.
std::optional<double> hashPosition(const BoardContext&, std::string_view key);

/// The part that has this point, if parts are ordered by their beginnings.
const KeyPartition& partitionContaining(const KeyMap&, std::string_view point);

/// Where a click on a key or on a part leads.
CellSource cellOfKey(const BoardContext&, const StoredKey&);
CellSource cellOfPartition(const BoardContext&, const KeyMap&, const KeyPartition&);

/// The keys that have moved since a node last joined or left, and those that still will.
struct KeyMoves
{
    NodeId changed{};
    bool joins = false;
    std::uint64_t moved = 0;
    std::uint64_t moving = 0;
};
KeyMoves movesOf(const BoardContext&, const KeyMap&);

/// A dot for each key, filled for those that move, below keyMovesText().
void drawKeyMoves(BoardContext&, const KeyMap&, const Rect& room);

/// "s4 joins" and "7 of 30 keys move", as far as they apply.
std::vector<std::string> keyMovesText(const BoardContext&, const KeyMap&);

/// A key as a cell shows it.
struct KeyChip
{
    const StoredKey* key = nullptr;
    CellStyle style{};
    std::string name{};
    bool dimmed = false; ///< the last request read other keys
};
KeyChip chipOf(const BoardContext&, const KeyMap&, const StoredKey&);
void drawChip(BoardContext&, const Rect&, const KeyChip&);

/// Fills the room with chips, line by line. `all` counts the keys that they stand for: those
/// without room fold into a number.
void drawKeyChips(BoardContext&, const Rect& room, std::span<const KeyChip>, std::size_t all);

/// Writes a node's name, and below it its state, load and lease as far as they fit.
void drawNodeSummary(BoardContext&, const KeyMap&, const trace::NodeState&, const Rect& room);

/// A row of keys for each node.
void drawKeyRows(BoardContext&, const KeyMap&, const Rect& room);

// One file for each shape.
void drawKeyRing(BoardContext&, const KeyMap&);
void drawKeyRanges(BoardContext&, const KeyMap&);
void drawKeyTable(BoardContext&, const KeyMap&);

} // namespace lightcone::render
