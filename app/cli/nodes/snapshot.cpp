#include "app/cli/nodes/operator_connection.h"
#include "engine/core/output_file.h"
#include "engine/describe/codec.h"
#include "engine/describe/described.h"
#include "engine/language/plural.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/restore/restore_fence.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/storage/log_format.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <functional>
#include <iostream>
#include <optional>
#include <thread>
#include <utility>

namespace lightcone::cli {

namespace {

Result<describe::Value> stateOfMember(OperatorConnection& link, const node::Card& card,
                                      const real::cluster::MemberAddress& member)
{
    const auto answers = link.admin().sendToAll(
        {link.admin().controlAddressOf(member.name)},
        real::cluster::Inspect{1, real::cluster::Topic::State}, std::chrono::minutes(5));
    const auto& answer = answers.front();
    if (!answer.whyNot.empty()) {
        return fail(member.name + " did not send its state: " + answer.whyNot);
    }
    if (answer.welcome.shapes != real::cluster::watchedShapes(card)) {
        return fail(fmt::format("{} runs another build of {} ({}), whose state this build cannot "
                                "read: use the lightcone-cli of that build",
                                member.name, card.id,
                                real::cluster::printable(answer.welcome.software)));
    }
    const auto checkpoint = describe::fromBytes<real::cluster::Checkpoint>(answer.body);
    return checkpoint ? describe::decodeValue(card.state, checkpoint->state) : checkpoint.error();
}

/// Refreshes the health. Returns the member's applied index if it still leads in the same term.
std::optional<std::int64_t> appliedByLeader(OperatorConnection& link, const std::string& name)
{
    const auto before = link.health();
    if (before.leader != name || !link.refresh() || link.health().leader != name) {
        return std::nullopt;
    }
    const auto& status = link.health().member(name)->status;
    return status.term == before.member(name)->status.term ? std::optional(status.applied)
                                                           : std::nullopt;
}

/// Returns the name of a follower that has applied the log up to `index`. Waits up to 2 s, and
/// returns an empty string if no follower gets that far.
std::string followerAt(OperatorConnection& link, std::int64_t index)
{
    const auto deadline = real::cluster::steadyNow() + std::chrono::seconds(2);
    while (true) {
        bool mayCome = false;
        for (const auto& member : link.health().members) {
            if (member.votes && member.whyDown.empty() && !member.status.leads) {
                if (member.status.applied >= index) {
                    return member.name;
                }
                mayCome = true;
            }
        }
        if (!mayCome || real::cluster::steadyNow() >= deadline) {
            return {};
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        static_cast<void>(link.refresh()); // If this fails, the next iteration tries again.
    }
}

/// Returns a state that includes all writes which `answerer` has applied. Prefers a follower's
/// state: encoding and sending a large state would slow the leader down.
Result<describe::Value> stateAfterRead(OperatorConnection& link, const node::Card& card,
                                       NodeId answerer, std::string& source)
{
    const auto members = link.admin().fullestResponse().welcome.members;
    const auto leader = std::ranges::find(members, answerer, &real::cluster::MemberAddress::id);
    if (leader == members.end()) {
        return fail("the cluster's members have just changed: try again");
    }
    const auto index = appliedByLeader(link, leader->name);
    source = index ? followerAt(link, *index) : "";
    if (const auto follower =
            std::ranges::find(members, source, &real::cluster::MemberAddress::name);
        follower != members.end()) {
        auto state = stateOfMember(link, card, *follower);
        // The follower may have restarted meanwhile, with a lower index.
        const auto* applied = state ? state->findFacet(describe::Facet::Applied) : nullptr;
        if (applied != nullptr && std::cmp_greater_equal(applied->asUInt(), index.value_or(0))) {
            return state;
        }
    }
    source = leader->name;
    return stateOfMember(link, card, *leader);
}

struct FetchedSnapshot
{
    real::cluster::StoreSnapshot snapshot;
    std::string source; ///< the member that supplied the snapshot
};

/// Extracts the key-value store from a member's state. Exits with the error `unsuited` if the state
/// has no store.
FetchedSnapshot storeIn(const describe::Value& state, const real::cluster::ClusterHealth& health,
                        std::string source, const std::string& unsuited)
{
    const auto* entries = state.findPath("store.entries");
    if (entries == nullptr) {
        refuse(unsuited);
    }
    real::cluster::StoreSnapshot snapshot{
        health.cluster, health.protocol, real::cluster::wallNow(), {}};
    const auto& pairs = entries->children();
    for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
        snapshot.entries.emplace_hint(snapshot.entries.end(), pairs[i].asText(),
                                      pairs[i + 1].asText());
    }
    return {std::move(snapshot), std::move(source)};
}

/// Returns the store as one member has applied it. Works even if the cluster is unavailable.
FetchedSnapshot readStoreOf(OperatorConnection& link, const std::string& name)
{
    const auto& health = link.health();
    const auto members = link.admin().fullestResponse().welcome.members;
    const auto member = std::ranges::find(members, name, &real::cluster::MemberAddress::name);
    const auto* protocol = node::findProtocol(health.protocol);
    const auto* known = health.member(name);
    if (member == members.end() || known == nullptr) {
        refuse("--from: there is no member named '" + name + "'");
    }
    const auto unsuited = "--from: expected a member that applies a log to all keys, found " + name;
    const auto& comparison = known->status.comparison;
    if (protocol == nullptr || comparison == real::cluster::cannotCompare
        || comparison == real::cluster::nothingToCompare) {
        refuse(unsuited);
    }
    const auto state = required(stateOfMember(link, protocol->card(), *member));
    return storeIn(state, health, name, unsuited);
}

/// Returns a store with all acknowledged writes. Sends a read first, because the node that responds
/// to a read has applied every write that was acknowledged before the read.
FetchedSnapshot readStore(OperatorConnection& link, std::string_view key = "snapshot")
{
    const auto& health = link.health();
    const auto* protocol = node::findProtocol(health.protocol);
    const auto unsuited = "in this cluster of " + health.protocol
        + " no leader has all keys: "
          "stop all nodes and copy their data directories instead";
    if (protocol == nullptr || !protocol->card().state->fieldIndex("leader")) {
        refuse(unsuited);
    }
    const auto read = required(link.request(fmt::format("get {}", key)));
    std::string source;
    const auto state = required(stateAfterRead(link, protocol->card(), read.by, source));
    return storeIn(state, health, std::move(source), unsuited);
}

/// Makes the cluster refuse all clients except 64 new clients of this connection. The restore uses
/// many clients so that their writes are committed in batches.
void closeForRestore(OperatorConnection& link, real::cluster::ClusterClient& client)
{
    constexpr std::size_t count = 64;
    // A client's id is known only after its first request, so each client sends a read.
    const auto read =
        required(requestFor(client, fmt::format("get {}", real::cluster::restoreKey)));
    std::vector<NodeId> ids;
    while (ids.size() < count) {
        ids.push_back(client.submit(client.addClient(), read, [](const auto&) { }).client);
    }
    const auto put = required(putRequest(client.protocol(), std::string(real::cluster::restoreKey),
                                         real::cluster::restoreValue(ids)));
    const auto answered = submitAndWait(link.context(), client, put);
    if (answered.answer != node::Answer::Done) {
        refuse("the restore cannot begin (" + whyNotDone(answered) + "): repeat this command");
    }
}

Result<void> putAll(OperatorConnection& link, real::cluster::ClusterClient& client,
                    const std::map<std::string, std::string>& entries)
{
    Result<void> result;
    auto next = entries.begin();
    int open = 0;
    const std::function<void(std::size_t)> putNext = [&](std::size_t index) {
        if (next == entries.end() || !result) {
            return;
        }
        const auto request = putRequest(client.protocol(), next->first, next->second);
        if (!request) {
            result = request.error();
            return;
        }
        ++next;
        ++open;
        client.submit(index, *request, [&, index](const real::cluster::OperationResult& answered) {
            --open;
            if (answered.answer != node::Answer::Done) {
                result = fail(
                    "some keys are missing (" + whyNotDone(answered)
                    + "), so the cluster refuses all clients: repeat this command to continue");
            }
            putNext(index);
        });
    };
    for (std::size_t index = 0; index < client.clients(); ++index) {
        putNext(index);
    }
    link.context().restart();
    while (open > 0) {
        link.context().run_one();
    }
    return result;
}

/// Reads the arguments of both verbs, and returns the cluster and the file.
std::pair<std::string, std::string> clusterAndFile(Options& given, const Arguments& arguments)
{
    addOperatorOptions(given);
    given.parse(arguments);
    const auto rest = given.list("words");
    if (rest.size() != 2) {
        refuse("expected an operator's cluster.toml and the snapshot's file");
    }
    return {rest[0], rest[1]};
}

} // namespace

int snapshotCluster(const Arguments& arguments)
{
    Options given("snapshot");
    given.add()("from", options::value<std::string>(),
                "read the keys from this member's memory, even if the cluster is unavailable; "
                "acknowledged writes may be missing");
    const auto [where, file] = clusterAndFile(given, arguments);
    refuseIfOutputIsInput(file, "the snapshot", filesOfCluster(given, where));
    OperatorConnection link(given, where);
    const auto from = given.find("from");
    const auto read = from ? readStoreOf(link, *from) : readStore(link);
    required(writeFile(file, real::cluster::encodeSnapshot(read.snapshot), FileAccess::Private));
    std::cout << fmt::format("saved {} of cluster {} from {} to {}\n",
                             language::counted(read.snapshot.entries.size(), "key"),
                             read.snapshot.cluster, read.source, file);
    return exitSuccess;
}

int restoreCluster(const Arguments& arguments)
{
    Options given("restore");
    const auto [where, file] = clusterAndFile(given, arguments);
    auto snapshot =
        real::cluster::decodeSnapshot(required(real::cluster::posixFilesystem().read(file)));
    if (!snapshot) {
        refuse("expected a snapshot, but " + snapshot.error().message, file);
    }
    OperatorConnection link(given, where);
    const std::string key(real::cluster::restoreKey);
    const bool isPartial = snapshot->entries.erase(key) != 0;
    // An interrupted restore leaves only a subset of the snapshot. Any other entry is the cluster's
    // own data.
    const auto hasOwnData = [&](std::map<std::string, std::string> entries) {
        entries.erase(key);
        return !std::ranges::includes(snapshot->entries, entries);
    };
    const auto name = link.health().cluster;
    const auto isNotNew = "cluster " + name + " already has data: expected a new cluster";
    auto present = readStore(link, key).snapshot.entries;
    const bool wasOpen = !present.contains(key);
    if (hasOwnData(std::move(present))) {
        refuse(isNotNew);
    }
    const auto client = required(link.client());
    closeForRestore(link, *client);
    const auto reopen = [&] { required(execute(link.context(), *client, "delete " + key)); };
    if (wasOpen && hasOwnData(readStore(link, key).snapshot.entries)) {
        // A client wrote to the cluster just before it was closed.
        reopen();
        refuse(isNotNew);
    }
    required(putAll(link, *client, snapshot->entries));
    if (isPartial) {
        refuse("the keys were restored, but this snapshot was taken during another restore: to "
               "serve without the missing keys, send the request 'delete "
                   + key + "'",
               file);
    }
    reopen();
    std::cout << fmt::format("restored {} into cluster {}\n",
                             language::counted(snapshot->entries.size(), "key"), name);
    return exitSuccess;
}

} // namespace lightcone::cli
