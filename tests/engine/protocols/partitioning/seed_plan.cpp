#include "tests/engine/protocols/partitioning/seed_plan.h"

#include <algorithm>

namespace lightcone::protocols::partitioning {
namespace {

/// No shard moves, is split or merged, or is about to.
bool settled(const sim::Simulation& world)
{
    const auto& directory = mapServiceOf(world)->directory();
    return directory.changes.empty() && directory.wishes.empty() && directory.joins.empty();
}

/// Whether exactly the place's owner claims the shard.
std::optional<std::string> isOwned(const sim::Simulation& world, const Directory& directory,
                                   const Place& place)
{
    std::size_t owners = 0;
    for (const auto& sight : world.sights()) {
        const auto member = directory.stores.find(sight.id);
        const bool lost =
            member != directory.stores.end() && member->second.membership == Membership::Lost;
        if (sight.node == nullptr || lost) {
            continue;
        }
        for (const auto& [id, shard] :
             node::machineOf<Partitioning>(*sight.node).holdings().shards) {
            if (shard.standing != Standing::Owned || !shard.span().overlaps(place.span())) {
                continue;
            }
            ++owners;
            if (sight.id != place.owner || id != place.shard || shard.span() != place.span()
                || shard.epoch != place.epoch) {
                return fmt::format("the map has shard {} {} of n{}, which n{} has as {} {}",
                                   place.shard, textOf(place.span()), place.owner.value,
                                   sight.id.value, id, textOf(shard.span()));
            }
        }
    }
    return owners == 1 ? std::nullopt
                       : std::optional(fmt::format("shard {} has {} owners", place.shard, owners));
}

/// The key-value operation of a request; nothing for others.
std::optional<analysis::history::Operation> keyOperation(const Request& asked)
{
    analysis::history::Operation operation;
    if (const auto* get = std::get_if<kv::Get>(&asked)) {
        operation.key = get->key;
    } else if (const auto* put = std::get_if<kv::Put>(&asked)) {
        operation.action = analysis::history::Action::Write;
        operation.key = put->key;
        operation.value = analysis::history::toDatum(put->value);
    } else if (const auto* removal = std::get_if<kv::Delete>(&asked)) {
        operation.action = analysis::history::Action::Delete;
        operation.key = removal->key;
    } else if (const auto* swap = std::get_if<kv::Cas>(&asked)) {
        operation.action = analysis::history::Action::Cas;
        operation.key = swap->key;
        operation.value = analysis::history::toDatum(swap->desired);
        if (swap->expected) {
            operation.expected = analysis::history::toDatum(*swap->expected);
        }
    } else {
        return std::nullopt;
    }
    operation.key = analysis::history::toDatum(operation.key);
    operation.name = "operation";
    return operation;
}

/// An operation on one key: a separate one, or part of a scan.
struct Part
{
    analysis::history::Operation operation;
    std::size_t which = 0; ///< its index among the clients' operations
    std::optional<analysis::history::Datum> found{}; ///< for a scan
};

std::optional<Query> queryOf(const Request& asked)
{
    if (const auto* scan = std::get_if<Scan>(&asked)) {
        return Query{scan->from, scan->to, scan->columns};
    }
    const auto* project = std::get_if<Project>(&asked);
    return project != nullptr ? std::optional(Query{project->row, std::nullopt, project->columns})
                              : std::nullopt;
}

std::vector<Part> partsOf(const test::History& seen)
{
    std::set<std::string> keys;
    std::vector<Part> parts;
    for (std::size_t i = 0; i < seen.size(); ++i) {
        const auto& asked = node::payloadAs<Request>(*seen[i].request);
        if (auto operation = keyOperation(asked)) {
            std::visit(
                [&](const auto& held) {
                    if constexpr (requires { held.key; }) {
                        keys.insert(held.key);
                    }
                },
                asked);
            parts.push_back({std::move(*operation), i, {}});
        }
    }
    for (std::size_t i = 0; i < seen.size(); ++i) {
        const auto query = queryOf(node::payloadAs<Request>(*seen[i].request));
        const auto* reply =
            query && seen[i].reply ? node::payloadIf<Reply>(seen[i].reply.get()) : nullptr;
        const auto* found = reply != nullptr ? std::get_if<Found>(reply) : nullptr;
        for (const auto& key : found != nullptr ? keys : std::set<std::string>{}) {
            if (queryIncludes(*query, key)) {
                Part part;
                part.operation.key = analysis::history::toDatum(key);
                part.operation.name = "scan";
                part.which = i;
                part.found = analysis::history::Datum();
                const auto cell = std::ranges::find(found->cells, key, &Cell::key);
                if (cell != found->cells.end()) {
                    part.found = analysis::history::toDatum(cell->value.value_or(""));
                }
                parts.push_back(std::move(part));
            }
        }
    }
    return parts;
}

} // namespace

std::optional<std::string> movesEnd(sim::Simulation world)
{
    const auto end = world.instant() + 5s;
    if (const auto done = world.apply(sim::StopLoad{}, "load stop", nullptr); !done) {
        return done.error().message;
    }
    while (!settled(world) && world.nextDue() && *world.nextDue() <= end) {
        world.step(nullptr);
    }
    const auto& directory = mapServiceOf(world)->directory();
    if (!settled(world)) {
        std::string open;
        for (const auto& [number, change] : directory.changes) {
            open += "\n    " + describe::toText(describe::toValue(change));
        }
        return fmt::format("{} changes, {} wishes and {} joins do not come to their end:{}",
                           directory.changes.size(), directory.wishes.size(),
                           directory.joins.size(), open);
    }
    for (const auto& place : directory.places) {
        if (auto wrong = isOwned(world, directory, place)) {
            return wrong;
        }
    }
    return std::nullopt;
}

analysis::history::History historyOf(const test::History& seen)
{
    struct Happening
    {
        Instant at;
        bool ends;
        std::size_t part;
    };
    auto parts = partsOf(seen);
    std::vector<Happening> happenings;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const auto& one = seen[parts[i].which];
        happenings.push_back({one.begun, false, i});
        happenings.push_back({one.ended.value_or(Instant::max()), true, i});
    }
    // Operations that begin when another ends overlap with it.
    std::ranges::stable_sort(happenings, {},
                             [](const Happening& each) { return std::pair(each.at, each.ends); });
    analysis::history::History history;
    std::vector<std::size_t> places(parts.size());
    for (const auto& happening : happenings) {
        auto& part = parts[happening.part];
        const auto& one = seen[part.which];
        if (!happening.ends) {
            part.operation.process = happening.part + 1;
            part.operation.at = one.begun;
            places[happening.part] = history.invoke(part.operation);
        } else if (part.found) {
            history.end(places[happening.part], analysis::history::OperationStatus::Ok,
                        happening.at, *part.found);
        } else if (one.answer == node::Answer::Done && one.ended) {
            analysis::history::completeFromReply(history, places[happening.part], happening.at,
                                                 one.reply->describe());
        } else {
            history.end(places[happening.part], analysis::history::OperationStatus::Unknown,
                        happening.at);
        }
    }
    return history;
}

std::optional<std::string> linearizable(const test::History& seen)
{
    const auto history = historyOf(seen);
    analysis::checkers::SearchLimits timeout;
    timeout.steps = 3'000'000;
    const auto result = analysis::checkers::checkLinearizability(
        history, analysis::checkers::ObjectModel::Kv, timeout);
    if (!result) {
        return result.error().text();
    }
    const auto* worst = result->worstKey(history);
    return worst == nullptr
        ? std::nullopt
        : std::optional("linearizability: " + analysis::checkers::violationText(history, *worst));
}

} // namespace lightcone::protocols::partitioning
