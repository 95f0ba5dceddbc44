#include "engine/render/boards/key_map.h"

#include "engine/core/hash.h"
#include "engine/describe/text.h"
#include "engine/render/boards/per_node.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

namespace {

constexpr std::size_t maxKeysRead = 96; ///< per node
constexpr std::size_t maxRequestsRead = 80;
constexpr std::size_t requestsOfALoad = 40;

std::string plainKeyText(const Value& value)
{
    const auto* text = valueOfKind(&value, ShapeKind::Text);
    return text != nullptr ? text->asText() : value.exists() ? describe::brief(value, {}) : "";
}

const Value* keyFieldAt(const Value& value, std::string_view path)
{
    return value.exists() && !path.empty() ? value.findPath(path) : nullptr;
}

NodeId keyOwnerIn(const Value* value)
{
    const auto* node = valueOfKind(value, ShapeKind::Node);
    return node != nullptr ? node->asNode() : NodeId{};
}

/// Returns the list of partitions at the path. An empty path selects the field with
/// Facet::KeySpace.
const Value::List& partListIn(const Value& state, std::string_view path)
{
    const auto* list =
        path.empty() && state.exists() ? findDeep(state, Facet::KeySpace) : keyFieldAt(state, path);
    return elementsOf(valueOfKind(list, ShapeKind::List));
}

/// Returns the key at which a partition begins, which is the partition's first text field.
std::string beginOfPart(const Value& part)
{
    for (const auto& field : part.children()) {
        if (const auto* text = valueOfKind(&field, ShapeKind::Text)) {
            return text->asText();
        }
    }
    return {};
}

/// Returns the node with the highest epoch among the nodes that have a partition map.
const trace::NodeState* keeperOfParts(const BoardContext& context)
{
    const trace::NodeState* keeper = nullptr;
    std::uint64_t highest = 0;
    for (const auto& node : context.state.nodes) {
        if (partListIn(node.state, context.path("parts")).empty()) {
            continue;
        }
        const auto epoch = numberIn(node.state.findFacet(Facet::Epoch)).value_or(0);
        if (keeper == nullptr || epoch > highest) {
            keeper = &node;
            highest = epoch;
        }
    }
    return keeper;
}

void readPlannedMoves(const BoardContext& context, KeyMap& map)
{
    const auto& pairs =
        elementsOf(valueOfKind(context.field(*map.mapOwner, "planned"), ShapeKind::Map));
    std::map<std::uint64_t, NodeId> planned;
    for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
        planned[numberIn(&pairs[i]).value_or(0)] = keyOwnerIn(&pairs[i + 1]);
    }
    for (auto& part : map.parts) {
        const auto found = planned.find(part.number);
        if (found != planned.end() && !part.movesTo && found->second != part.owner) {
            part.movesTo = found->second;
        }
    }
}

using CopiesWithKeys = std::vector<std::pair<PartitionCopy, const Value::List*>>;

void readCopiesOf(const BoardContext& context, const trace::NodeState& node, CopiesWithKeys& copies)
{
    const auto add = [&](std::uint64_t part, CopyState copyState, const Value* entries) {
        const auto& pairs = elementsOf(valueOfKind(entries, ShapeKind::Map));
        if (copyState != CopyState::Old || !pairs.empty()) {
            copies.push_back({{node.id, part, copyState, pairs.size() / 2}, &pairs});
        }
    };
    if (const auto* store = context.field(node, "store", Facet::Store)) {
        add(0, CopyState::Owned, store);
    }
    for (const bool arrives : {false, true}) {
        const auto* shards = context.field(node, arrives ? "arriving" : "shards");
        const auto& pairs = elementsOf(valueOfKind(shards, ShapeKind::Map));
        for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
            const ValueFormatter shard(context.about, &pairs[i + 1]);
            const auto leaving = context.path("leaving");
            add(numberIn(&pairs[i]).value_or(0),
                arrives                                        ? CopyState::Arriving
                    : shard.holds(context.path("owned"))       ? CopyState::Owned
                    : !leaving.empty() && shard.holds(leaving) ? CopyState::Leaving
                                                               : CopyState::Old,
                shard.find(context.path("entries")));
        }
    }
}

/// Marks one copy of each partition as current. An owned copy is preferred to a copy that is being
/// handed over. The partition map breaks ties.
void chooseCurrentCopies(const KeyMap& map, CopiesWithKeys& copies)
{
    std::map<std::uint64_t, PartitionCopy*> current;
    for (auto& [copy, pairs] : copies) {
        copy.isCurrent = copy.part == 0;
        if (copy.part == 0 || copy.copyState > CopyState::Leaving) {
            continue;
        }
        auto*& best = current[copy.part];
        const auto* part = best != nullptr ? map.part(copy.part) : nullptr;
        if (best == nullptr || copy.copyState < best->copyState
            || (copy.copyState == best->copyState && part != nullptr
                && (part->movesTo ? part->movesTo : part->owner) == copy.node)) {
            best = &copy;
        }
    }
    for (const auto& [number, copy] : current) {
        copy->isCurrent = true;
    }
}

void readHeldKeys(const BoardContext& context, KeyMap& map)
{
    CopiesWithKeys copies;
    for (const auto* node : map.holders) {
        readCopiesOf(context, *node, copies);
    }
    chooseCurrentCopies(map, copies);
    std::map<NodeId, std::pair<std::size_t, std::size_t>> keysAndCopies;
    for (const auto& [copy, pairs] : copies) {
        keysAndCopies[copy.node].first += copy.keys;
        ++keysAndCopies[copy.node].second;
    }
    for (const auto& [copy, pairs] : copies) {
        map.copies.push_back(copy);
        map.total += copy.isCurrent ? copy.keys : 0;
        const auto [keys, count] = keysAndCopies[copy.node];
        const auto maximum = keys <= maxKeysRead ? keys : 1 + maxKeysRead / count;
        const auto& request = context.options.request;
        for (std::size_t i = 0; i < (request ? copy.keys : std::min(copy.keys, maximum)); ++i) {
            auto name = plainKeyText((*pairs)[2 * i]);
            // The focused request's key goes first, so that it is drawn even if space runs out.
            const bool isAsked = request && name == request->key;
            if (isAsked || i < maximum) {
                map.keys.insert(isAsked ? map.keys.begin() : map.keys.end(),
                                {std::move(name), plainKeyText((*pairs)[2 * i + 1]), copy});
            }
        }
    }
}

std::string keyAskedBy(const trace::Event& request)
{
    const auto value = request.payload ? request.payload->describe() : Value();
    const auto* key = value.exists() ? findDeep(value, Facet::Key) : nullptr;
    return key != nullptr ? plainKeyText(*key) : "";
}

void readFoundKeys(const BoardContext& context, const trace::Event& reply, KeyMap& map)
{
    const auto value = reply.payload ? reply.payload->describe() : Value();
    for (const auto& cell : elementsOf(keyFieldAt(value, context.path("found")))) {
        const auto* key = cell.exists() ? cell.findFacet(Facet::Key) : nullptr;
        if (key != nullptr && map.touched.size() < maxKeysRead) {
            map.touched.insert(plainKeyText(*key));
        }
    }
    for (const auto& node : elementsOf(keyFieldAt(value, context.path("asked")))) {
        map.asked.push_back(keyOwnerIn(&node));
    }
}

/// Finds the keys to highlight: the keys of the focused or newest request, or the hottest key if
/// the cluster is under load.
void readKeyRequests(const BoardContext& context, KeyMap& map)
{
    using namespace std::chrono_literals;
    if (const auto& shown = context.options.request) {
        map.touched = {shown->key};
        const auto last = shown->events.back();
        if (context.trace != nullptr && last <= context.state.event
            && (*context.trace)[last].kind == trace::Kind::Reply) {
            readFoundKeys(context, (*context.trace)[last], map);
        }
        return;
    }
    std::vector<const trace::Event*> requests;
    const trace::Event* reply = nullptr;
    context.visitEventsBackwards(1500, [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Reply && reply == nullptr && requests.empty()) {
            reply = &event;
        } else if (event.kind == trace::Kind::Request) {
            requests.push_back(&event);
        }
        return requests.size() < maxRequestsRead
            && (requests.empty() || event.at + 300ms > requests.front()->at);
    });
    if (requests.size() >= requestsOfALoad && requests[1]->at + 20ms > requests[0]->at) {
        std::map<std::string, double> shares;
        for (const auto* request : requests) {
            shares[keyAskedBy(*request)] += 1.0 / static_cast<double>(requests.size());
        }
        for (const auto& [key, share] : shares) {
            if (!key.empty() && share > std::max(0.25, map.hotKeyShare)) {
                map.hotKey = key;
                map.hotKeyShare = share;
            }
        }
        map.touched = {map.hotKey};
    } else if (!requests.empty()) {
        map.touched = {keyAskedBy(*requests.front())};
        if (reply != nullptr) {
            readFoundKeys(context, *reply, map);
        }
    }
}

std::string valueOfKeyIn(const Value* entries, const std::string& key)
{
    const auto& pairs = elementsOf(entries);
    for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
        if (plainKeyText(pairs[i]) == key) {
            return "=" + plainKeyText(pairs[i + 1]);
        }
    }
    return {};
}

} // namespace

const KeyPartition* KeyMap::part(std::uint64_t number) const
{
    if (number > 0 && number <= parts.size() && parts[number - 1].number == number) {
        return &parts[number - 1];
    }
    const auto found = std::ranges::find(parts, number, &KeyPartition::number);
    return found != parts.end() ? &*found : nullptr;
}

double KeyMap::shareOf(NodeId owner) const
{
    double share = 0;
    for (const auto& each : parts) {
        share += each.owner == owner ? each.to - each.from : 0;
    }
    return share;
}

std::vector<KeyPartition> partitionsAt(const BoardContext& context, const trace::NodeState& node,
                                       std::string_view meaning)
{
    std::vector<KeyPartition> parts;
    double whole = 0;
    for (const auto& element : partListIn(node.state, context.path(meaning))) {
        const auto* part = valueOfKind(&element, ShapeKind::Record);
        if (part == nullptr) {
            return {};
        }
        const double size = std::clamp(numberOrZero(part->findFacet(Facet::Level)), 0.0, 1e18);
        parts.push_back(
            {whole, whole + size, beginOfPart(*part),
             numberIn(keyFieldAt(*part, context.path("number"))).value_or(parts.size() + 1),
             keyOwnerIn(part->findFacet(Facet::Peer)),
             keyOwnerIn(part->findFacet(Facet::WaitingFor))});
        whole += size;
    }
    for (auto& part : parts) {
        part.from /= whole > 0 ? whole : 1;
        part.to /= whole > 0 ? whole : 1;
    }
    return parts;
}

KeyMap keyMapOf(const BoardContext& context)
{
    KeyMap map;
    map.mapOwner = keeperOfParts(context);
    if (map.mapOwner != nullptr) {
        map.parts = partitionsAt(context, *map.mapOwner, "parts");
        readPlannedMoves(context, map);
    }
    map.hasSizes = !map.parts.empty() && map.parts.back().to > 0;
    map.holders = context.members("rows");
    if (context.path("rows").empty() && !map.parts.empty()) {
        std::erase_if(map.holders, [&](const auto* node) {
            return std::ranges::none_of(map.parts, [&](const KeyPartition& part) {
                return part.owner == node->id || part.movesTo == node->id;
            });
        });
    }
    readHeldKeys(context, map);
    readKeyRequests(context, map);
    return map;
}

std::string_view partitionKeyOf(const BoardContext& context, std::string_view key)
{
    const auto separator = context.path("separator");
    return separator.empty() ? key : key.substr(0, key.find(separator));
}

std::optional<double> hashPosition(const BoardContext& context, std::string_view key)
{
    if (context.path("hash") != "Hasher") {
        return std::nullopt;
    }
    Hasher hasher;
    hasher.add(partitionKeyOf(context, key));
    return static_cast<double>(hasher.value() >> 32) / 4294967296.0;
}

const KeyPartition& partitionContaining(const KeyMap& map, std::string_view point)
{
    const auto* found = &map.parts.front();
    for (const auto& part : map.parts) {
        found = part.begin <= point ? &part : found;
    }
    return *found;
}

CellSource cellOfKey(const BoardContext& context, const StoredKey& key)
{
    const bool inStore = key.copy.part == 0;
    const auto where = inStore
        ? context.path("store", Facet::Store)
        : context.path(key.copy.copyState == CopyState::Arriving ? "arriving" : "shards");
    auto read = [inStore, name = key.name, where = std::string(where),
                 entries = std::string(context.path("entries"))](const Value& state) {
        if (inStore) {
            return valueOfKeyIn(keyFieldAt(state, where), name);
        }
        std::string values;
        const auto& shards = elementsOf(keyFieldAt(state, where));
        for (std::size_t i = 1; i < shards.size(); i += 2) {
            values += valueOfKeyIn(keyFieldAt(shards[i], entries), name);
        }
        return values;
    };
    constexpr std::size_t longestTip = 200;
    return {key.copy.node,
            std::move(read),
            {},
            key.value.size() > longestTip ? key.name : key.name + " = " + key.value};
}

CellSource cellOfPartition(const BoardContext& context, const KeyMap& map, const KeyPartition& part)
{
    auto read = [begin = part.begin,
                 where = std::string(context.path("parts"))](const Value& state) {
        for (const auto& element : partListIn(state, where)) {
            const auto* each = valueOfKind(&element, ShapeKind::Record);
            if (each != nullptr && beginOfPart(*each) == begin) {
                return std::to_string(keyOwnerIn(each->findFacet(Facet::Peer)).value);
            }
        }
        return std::string();
    };
    return {map.mapOwner->id, std::move(read), {}, context.about.nameOf(part.owner)};
}

KeyMoves movesOf(const BoardContext& context, const KeyMap& map)
{
    KeyMoves moves{keyOwnerIn(context.field(*map.mapOwner, "changed"))};
    if (moves.changed) {
        moves.joins = ValueFormatter(context.about, *map.mapOwner).holds(context.path("joins"));
        moves.moved = numberIn(context.field(*map.mapOwner, "moved")).value_or(0);
    }
    for (const auto& copy : map.copies) {
        const auto* part = copy.isCurrent ? map.part(copy.part) : nullptr;
        moves.moving += part != nullptr && part->movesTo ? copy.keys : 0;
    }
    // A key that moves twice is counted twice, so the sum can exceed the total. Show no counts
    // then.
    if (moves.moved + moves.moving > map.total) {
        moves.moved = moves.moving = 0;
    }
    return moves;
}

std::vector<std::string> keyMovesText(const BoardContext& context, const KeyMap& map)
{
    std::vector<std::string> lines;
    const auto [node, joins, moved, moving] = movesOf(context, map);
    if (node) {
        lines.push_back(context.vocabulary.translate(context.about.nameOf(node)
                                                     + (joins ? " joins" : " leaves")));
    }
    if (moved + moving > 0) {
        lines.push_back(context.vocabulary.translate(
            fmt::format("{} of {} keys {}", withThousandsSeparators(moved + moving),
                        withThousandsSeparators(map.total), moving > 0 ? "move" : "moved")));
    }
    return lines;
}

} // namespace lightcone::render
