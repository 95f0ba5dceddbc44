#include "app/node/repair.h"

#include "app/common/replaced_file.h"
#include "app/common/wrong_input.h"
#include "app/node/machines.h"
#include "app/node/offline_directory.h"
#include "engine/core/output_file.h"
#include "engine/describe/json.h"
#include "engine/describe/words.h"
#include "engine/language/plural.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/admin/peer_probe.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/fixed/members.h"
#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/storage/discarded_writes.h"
#include "engine/real/cluster/storage/recovery.h"
#include "engine/real/cluster/storage/storage.h"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <iostream>

namespace lightcone::node_program {
namespace {

/// Prints what may be lost, and asks the operator to confirm unless --yes was given.
void agreeTo(const RepairOptions& repair, const std::string& loss)
{
    std::cout << loss << '\n';
    if (repair.yes) {
        return;
    }
    std::cout << "Continue? [yes/no] " << std::flush;
    std::string answer;
    if (!std::getline(std::cin, answer)) {
        std::cout << std::endl;
    }
    if (answer != "yes" && answer != "y") {
        refuse("nothing was changed: expected the answer 'yes', or the option --yes");
    }
}

Result<void> keepConfiguration(const RepairOptions& repair, const OfflineDirectory& offline)
{
    auto& files = real::cluster::posixFilesystem();
    const auto kept = saveParameters(files, repair.settings.directory, offline.parameters);
    return kept ? saveMembers(files, repair.settings.directory, offline.configured) : kept;
}

/// Returns a line that warns that the log may have lost its end, or else an empty string.
std::string unprovenEndText(const OfflineDirectory& offline)
{
    return offline.data.unprovenEnd ? offline.data.unprovenEnd->message + ".\n" : "";
}

/// Accepts a log that may have lost its end. Call this after readmit(): in the other order, an
/// interruption would let the node start as if it had all its data.
Result<void> acceptUnprovenEnd(const RepairOptions& repair, const OfflineDirectory& offline)
{
    return offline.data.unprovenEnd
        ? acceptLogEnd(real::cluster::posixFilesystem(), repair.settings.directory,
                       offline.data.recovered)
        : Result<void>();
}

/// Returns one line for each configuration change that the node refuses.
std::string changesText(const OfflineDirectory& offline)
{
    std::string text;
    for (const auto& change : offline.changes) {
        text += fmt::format("The node currently refuses {}.\n", change.text);
    }
    return text;
}

std::string footingText(node::Footing footing)
{
    switch (footing) {
    case node::Footing::Blank:
        return "still empty: a replacement for a lost directory, or a new member";
    case node::Footing::CatchingUp:
        return "replacement for a lost directory, not yet caught up";
    case node::Footing::Restored:
        return "an older copy that has not caught up";
    case node::Footing::Founder:
        return "the cluster restarts from this data";
    case node::Footing::Whole:
        break;
    }
    return "as the node left it";
}

void printRow(std::string_view name, const std::string& text)
{
    std::cout << fmt::format("  {:8} {}\n", name, real::cluster::printable(text));
}

/// Returns true if recovery needs --alone, because the configured members differ from the stored
/// members. A protocol with membership changes takes its members from its log, and ignores the
/// configuration.
bool needsAlone(const RepairOptions& repair, const OfflineDirectory& offline)
{
    return offline.before
        && real::cluster::supportsMembershipChanges(repair.settings.protocol->card());
}

void printRepairChoices(const RepairOptions& repair, const OfflineDirectory& offline, bool hasKeys)
{
    const auto& settings = repair.settings;
    const auto& rescue = node::rescueOf(*settings.protocol);
    const auto offer = [](std::string_view when, const std::string& command) {
        std::cout << fmt::format("  {}:\n      {}\n", when, command);
    };
    std::cout << "Nothing was changed. What you can do:\n";
    if (offline.removed) {
        offer("the member was removed; to add its machine as a new member",
              "lightcone-cli member add OPERATOR/cluster.toml ADDRESS");
        return;
    }
    const bool isUsable = !offline.data.damage && !offline.hasNothing();
    if (isUsable && offline.before) {
        offer("restore the previous members in the configuration, then run",
              commandFor(repair, ""));
        if (offline.configured.voters.empty()) {
            offer("to continue with the configured members", commandFor(repair, "reconfigure"));
        }
    }
    if (isUsable && !offline.before && !offline.changes.empty()) {
        offer(offline.changes.front().isRetired
                  ? "with the release that wrote the data, run"
                  : "restore the previous parameters in the configuration, then run",
              commandFor(repair, ""));
        if (!offline.cannotFollow()) {
            offer("to continue with the configured parameters", commandFor(repair, "reconfigure"));
        }
    }
    if (hasKeys) {
        offer("to save these keys", commandFor(repair, "snapshot") + " --output FILE");
    }
    const auto can =
        real::cluster::repairAbilitiesOf(*settings.protocol, *offline.setup, settings.self);
    if (can.canReplace) {
        offer(fmt::format("{}, {}move this directory away, then run",
                          offline.hasOtherHistory() ? "to give up this history and its writes"
                                                    : "if the other members serve clients",
                          hasKeys ? "save these keys, " : ""),
              commandFor(repair, "replace"));
    }
    if (!isUsable || offline.cannotFollow()) {
        return;
    }
    if (can.canRecover && rescue.found(*offline.node, false)) {
        offer(offline.hasOtherHistory()
                  ? "to keep this history, and lose the writes that only the other history contains"
                  : "if the other members have lost their data, and this member has the latest log",
              commandFor(repair, needsAlone(repair, offline) ? "recover --alone" : "recover"));
    } else if (hasKeys && can.hasSurvivor()) {
        offer("if the other members have lost their data, save these keys, start a new cluster, "
              "then run",
              "lightcone-cli restore OPERATOR/cluster.toml FILE");
    }
    if (!offline.identity.outdated.empty() && !offline.hasOtherHistory()) {
        offer("to continue with this data although it is outdated", commandFor(repair, "unmark"));
    } else if (offline.data.unprovenEnd && !offline.hasOtherHistory()) {
        offer("to continue with this data although its last writes may be lost",
              commandFor(repair, "unmark"));
    }
}

void inspect(const RepairOptions& repair)
{
    const auto offline = readOffline(repair);
    const auto& settings = repair.settings;
    const auto& rescue = node::rescueOf(*settings.protocol);
    const auto& stored = offline.data.recovered;
    std::cout << fmt::format("{} has the data of {} in cluster {} ({})\n", settings.directory,
                             settings.name, settings.cluster, settings.protocol->card().id);
    printRow("state", stored.incarnation == 0 ? "empty" : footingText(offline.footing.footing));
    printRow("boots", std::to_string(stored.incarnation));
    const auto position = rescue.positionOf(*offline.node, false);
    if (position.epoch != 0) {
        printRow("epoch", std::to_string(position.epoch));
        printRow("log",
                 fmt::format("ends at entry {}{}", position.last,
                             position.lastEpoch == 0
                                 ? ""
                                 : fmt::format(" of epoch {}", position.lastEpoch)));
    }
    std::string members;
    for (const auto id : position.members) {
        const auto* member = offline.setup->member(id);
        members += (members.empty() ? "" : " ") + (member != nullptr ? member->name : "?");
    }
    if (!members.empty()) {
        printRow("members", members);
    }
    if (offline.before) {
        printRow("before",
                 real::cluster::membersText(*offline.before) + " (differs from the configuration)");
    }
    for (const auto& change : offline.changes) {
        printRow("refuses", change.text);
    }
    const auto contents = rescue.contents(*stored.disk);
    if (contents) {
        printRow("keys", std::to_string(contents->size()));
    }
    for (const auto& name : discardedFiles(real::cluster::posixFilesystem(), settings.directory)) {
        printRow("dropped", "the writes in " + name);
    }
    if (!offline.identity.outdated.empty()) {
        printRow("marked", offline.identity.outdated);
        printRow("advice", adviceFor(offline.diagnosis(), settings.repairAbilities()));
    }
    for (const auto& damage : {offline.data.damage, offline.data.unprovenEnd}) {
        if (damage) {
            printRow("damaged", damage->message);
        }
    }
    printRepairChoices(repair, offline, contents && !contents->empty());
    if (repair.dump) {
        std::cout << boost::json::serialize(describe::toJson(stored.disk->describe())) << '\n';
    }
}

void snapshot(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    if (repair.output.empty()) {
        refuse("expected a file: " + commandFor(repair, "snapshot") + " --output FILE");
    }
    std::error_code ignored;
    const auto target = std::filesystem::weakly_canonical(repair.output, ignored);
    if (isSameFile(repair.output, repair.config)
        || std::filesystem::equivalent(target.parent_path(), settings.directory, ignored)) {
        refuse("--output: expected a file outside the data directory, and not the "
               "configuration");
    }
    // Overwrite only snapshots. This program has no log importers, so it cannot tell a log from a
    // file that is safe to overwrite.
    if (const auto old = repair.force ? "" : headOfReplacedFile(repair.output);
        !old.empty() && !beginsLikeSnapshot(old)) {
        refuseToReplace(repair.output, "is not a snapshot");
    }
    const auto offline = readOffline(repair);
    auto contents = node::rescueOf(*settings.protocol).contents(*offline.data.recovered.disk);
    if (!contents || offline.hasNothing()) {
        refuse(settings.directory + " has no keys: " + commandFor(repair, "inspect")
               + " --dump shows its contents");
    }
    const auto keys = language::counted(contents->size(), "key");
    const auto loss = fmt::format(
        "The snapshot contains the {} on the disk of {}. It omits every write that did not reach "
        "this disk{}, even if acknowledged, and it may contain writes that were never "
        "acknowledged.",
        keys, settings.name,
        offline.data.damage || offline.data.unprovenEnd ? " or that follows the damage" : "");
    agreeTo(repair,
            std::filesystem::is_regular_file(target, ignored)
                ? fmt::format("{} The existing file {} will be overwritten.", loss, repair.output)
                : loss);
    required(
        writeFile(repair.output,
                  real::cluster::encodeSnapshot({settings.cluster, settings.protocol->card().id,
                                                 real::cluster::wallNow(), std::move(*contents)}),
                  FileAccess::Private));
    std::cout << fmt::format("saved {} to {}. To restore the snapshot into a new cluster:\n"
                             "  lightcone-cli restore NEW/operator/cluster.toml {}\n",
                             keys, repair.output, shellQuoted(repair.output));
}

void replace(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    const auto [kind, text] =
        node::rescueOf(*settings.protocol).replacement(*settings.setup, settings.self);
    if (kind == node::Replacement::Kind::Breaks) {
        refuse(fmt::format("{} cannot be replaced, because it {}: restore a backup of its data "
                           "directory, and run {}; or start over with lightcone-node init",
                           settings.name, text, commandFor(repair, "inspect")));
    }
    // Without rules for a lost disk, the member forgets its votes and its acknowledged writes.
    const bool asks = kind == node::Replacement::Kind::Loses
        || dynamic_cast<const node::Rescuable*>(settings.protocol) == nullptr;
    if (asks) {
        agreeTo(repair, settings.name + " " + text + ".");
    }
    required(real::cluster::beginReplacement(real::cluster::posixFilesystem(), settings.directory,
                                             real::cluster::wallNow()));
    std::cout << fmt::format("{} now has an empty data directory in {}.{} Start the node:\n  {}\n",
                             settings.name, settings.directory,
                             asks ? "" : " The node " + text + ".", commandFor(repair, ""));
}

/// Exits with an error if the cluster can serve without this member. Otherwise returns the names of
/// any members that are still running and have their data.
std::vector<std::string> checkOthersAreDown(const RepairOptions& repair,
                                            const OfflineDirectory& offline)
{
    const auto& settings = repair.settings;
    const auto& card = settings.protocol->card();
    const auto tls = settings.tlsFiles.isConfigured() ? real::cluster::openTls(settings.tlsFiles)
                                                      : real::cluster::TlsPtr();
    if (!tls) {
        refuse("cannot check whether the other members are running: " + tls.error().text());
    }
    real::cluster::Hello hello;
    hello.software = "lightcone-node recover";
    hello.cluster = settings.cluster;
    hello.protocol = card.id;
    hello.from = settings.self;
    hello.belongs.clusterId = settings.clusterId;
    hello.belongs.exchanged = real::cluster::messageShapes(card);
    const auto voters = offline.before
        ? offline.before->voters
        : node::rescueOf(*settings.protocol).positionOf(*offline.node, false).members;
    std::vector<std::string> names;
    std::size_t voting = 0;
    std::string why;
    for (const auto& peer : real::cluster::probePeers(hello, *tls, offline.members)) {
        if (!peer.presence.hasData) {
            continue;
        }
        names.push_back(real::cluster::printable(peer.member.name));
        voting += static_cast<std::size_t>(std::ranges::count(voters, peer.member.id));
        if (peer.presence.leads || peer.hasRemovedAsker) {
            why = names.back()
                + (peer.presence.leads ? " is the leader" : " has removed " + settings.name);
        }
    }
    if (2 * voting > voters.size() || 2 * names.size() > offline.members.size()) {
        why = "a majority is up";
    }
    if (why.empty()) {
        return names;
    }
    refuse(fmt::format("nothing was changed, because {0} {1} and {2}: the running members may have "
                       "writes that {3} does not have. Start {3} as it is; to "
                       "discard their data, stop them and repeat this command",
                       real::cluster::namesText(names),
                       language::plural(names.size(), "is still running", "are still running,"),
                       why, settings.name));
}

void recover(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    const auto& rescue = node::rescueOf(*settings.protocol);
    auto offline = readUndamaged(repair);
    const auto writes = offline.removed ? fail("an operator has removed it")
                                        : rescue.found(*offline.node, repair.alone);
    if (!writes) {
        refuse(fmt::format("the cluster cannot restart from {}: {}; next: {}", settings.name,
                           writes.error().message, commandFor(repair, "inspect")));
    }
    if (needsAlone(repair, offline) && !repair.alone) {
        refuse(fmt::format(
            "{} belongs to a cluster of {}: restore these members in the configuration, or run {}",
            settings.directory, real::cluster::membersText(*offline.before),
            commandFor(repair, "recover --alone")));
    }
    const auto running = checkOthersAreDown(repair, offline);
    if (!running.empty()) {
        std::cout << "Still running, possibly with newer data: "
                  << real::cluster::namesText(running) << ".\n";
    }
    const auto last = rescue.positionOf(*offline.node, false).last;
    const auto loss = fmt::format(
        "The cluster will restart from the data of {0}{1}{2}. Every write that {0} does not have "
        "will be lost, even if it was acknowledged, and writes that were never acknowledged may "
        "take effect. The data of all other members will be refused from now on. Stop those "
        "members first, and compare their data with 'lightcone-node inspect'.",
        settings.name, last == 0 ? "" : fmt::format(", whose log ends at entry {}", last),
        offline.footing.footing == node::Footing::CatchingUp ? ", and which has not caught up"
                                                             : "");
    agreeTo(repair, unprovenEndText(offline) + changesText(offline) + loss);
    const auto now = real::cluster::wallNow();
    const real::cluster::FolderFooting next{node::Footing::Founder,
                                            std::max(now, offline.footing.lineage + 1)};
    required(
        real::cluster::readmit(real::cluster::posixFilesystem(), settings.directory, next, now));
    required(acceptUnprovenEnd(repair, offline));
    offline.lock.reset();
    const auto storage = real::cluster::Storage::open(settings.directory, *settings.protocol,
                                                      {settings.cluster, settings.self});
    auto done = storage ? (*storage)->commit(*writes) : storage.error();
    done = done ? (*storage)->close() : done;
    // Save the configuration last, so that an interrupted recovery does not let the node start with
    // different members.
    if (done) {
        done = keepConfiguration(repair, offline);
    }
    if (!done) {
        refuse(done.error().message + "; repeat this command before you start the node");
    }
    std::cout << fmt::format("Start {}:\n  {}\n{}\n", settings.name, commandFor(repair, ""),
                             repair.alone
                                 ? "The node serves as the only member. To add members:\n"
                                   "  lightcone-cli member add OPERATOR/cluster.toml ADDRESS"
                                 : "For each other member, move its data directory away, and run "
                                   "this before you start it:\n"
                                   "  lightcone-node replace --config MEMBER/node.toml");
}

/// Formats the number of keys and the first ten names, for example: 3 keys ("a", "b", "c").
std::string keysText(const node::Rescue::Contents& contents)
{
    constexpr std::size_t maxNamed = 10;
    std::string names;
    auto entry = contents.begin();
    for (std::size_t i = 0; i < maxNamed && entry != contents.end(); ++i, ++entry) {
        names += (i == 0 ? "" : ", ") + describe::quoted(entry->first);
    }
    return fmt::format("{} ({}{})", language::counted(contents.size(), "key"), names,
                       entry == contents.end() ? "" : ", …");
}

/// Names the keys that are at risk, and saves them once the operator has agreed.
void agreeAndCopyKeys(const RepairOptions& repair, const OfflineDirectory& offline,
                      std::string_view verb, std::string loss, const std::string& advice)
{
    const auto& settings = repair.settings;
    const auto& stored = offline.data.recovered;
    auto contents = node::rescueOf(*settings.protocol)
                        .contents(*stored.disk)
                        .value_or(node::Rescue::Contents());
    const auto copy = fmt::format("before-{}-{}.snapshot", verb, stored.incarnation);
    if (!contents.empty()) {
        loss += fmt::format("On {}, this puts {} at risk. A copy will be saved in {}/{}.\n",
                            settings.name, keysText(contents), settings.directory, copy);
    }
    agreeTo(repair, loss + advice);
    if (!contents.empty()) {
        required(real::cluster::replaceFile(
            real::cluster::posixFilesystem(), settings.directory, copy,
            real::cluster::encodeSnapshot({settings.cluster, settings.protocol->card().id,
                                           real::cluster::wallNow(), std::move(contents)})));
    }
}

void unmark(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    const auto offline = readUndamaged(repair);
    const bool isMarked = !offline.identity.outdated.empty();
    if (!isMarked && !offline.data.unprovenEnd) {
        refuse(settings.directory
               + " is not marked as outdated; start the node: " + commandFor(repair, ""));
    }
    if (offline.hasOtherHistory()) {
        refuse(fmt::format(
            "the mark of {} cannot be removed, because {} and one must be discarded; next: {}",
            settings.name, real::cluster::twoHistories, commandFor(repair, "inspect")));
    }
    const auto [kind, text] =
        node::rescueOf(*settings.protocol).replacement(*offline.setup, settings.self);
    const auto loss =
        fmt::format("{1}The node's peers will accept this data again. Writes that {0} acknowledged "
                    "{2} are lost, unless another member has them. ",
                    settings.name,
                    isMarked ? fmt::format("{} was marked: {}.\n", settings.name,
                                           real::cluster::printable(offline.identity.outdated))
                             : "",
                    isMarked ? "after this copy was taken" : "beyond the end of this log");
    if (kind == node::Replacement::Kind::Breaks) {
        agreeAndCopyKeys(
            repair, offline, "unmark",
            fmt::format("{}{}For that interval, the effect is that of a lost disk: {} {}.\n",
                        unprovenEndText(offline), loss, settings.name, text),
            "Start the other members too: this node may need to contact them.");
    } else {
        agreeTo(repair,
                unprovenEndText(offline) + loss
                    + "If the other members have all the data, 'lightcone-node replace' loses "
                      "nothing.");
    }
    // A backup that was taken during a replacement lacks more than its last writes, so the node
    // stays in CatchingUp.
    auto next = offline.footing;
    next.without.clear();
    if (next.footing != node::Footing::CatchingUp) {
        next.footing = node::Footing::Restored;
    }
    required(real::cluster::readmit(real::cluster::posixFilesystem(), settings.directory, next,
                                    real::cluster::wallNow()));
    required(acceptUnprovenEnd(repair, offline));
    std::cout << (isMarked ? "The mark was removed. " : "") << "Start the node:\n  "
              << commandFor(repair, "") << '\n';
}

std::string otherMembersText(const RepairOptions& repair,
                             const real::cluster::FolderMembers& before,
                             const real::cluster::FolderMembers& now)
{
    auto text =
        fmt::format("{} belongs to a cluster of {}, and will belong to one of {}. No data moves: "
                    "the cluster loses each key whose placement depends on the membership.\n",
                    repair.settings.directory, real::cluster::membersText(before),
                    real::cluster::membersText(now));
    auto leaving = before;
    std::erase_if(leaving.members, [&](const auto& each) {
        return std::ranges::contains(now.members, each.name, &real::cluster::MemberAddress::name);
    });
    if (!leaving.members.empty()) {
        text += fmt::format("The cluster also loses all keys that are stored only on {}: save "
                            "those keys there with 'lightcone-node snapshot'.\n",
                            real::cluster::membersText(leaving));
    }
    return text;
}

void reconfigure(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    const auto offline = readUndamaged(repair);
    if (!offline.before && offline.changes.empty()) {
        refuse(settings.directory
               + " already matches the configured members and parameters; start the node: "
               + commandFor(repair, ""));
    }
    if (offline.before && !offline.before->voters.empty()) {
        refuse("the quorums of the new members might not overlap those of the old ones; next: "
               + commandFor(repair, "inspect"));
    }
    const auto loss =
        (offline.before ? otherMembersText(repair, *offline.before, offline.configured) : "")
        + changesText(offline);
    agreeAndCopyKeys(repair, offline, "reconfigure", loss, "Do the same on each member.");
    required(keepConfiguration(repair, offline));
    std::cout << "Start the node:\n  " << commandFor(repair, "") << '\n';
}

void reset(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    agreeTo(repair,
            fmt::format("{} will form a new, empty cluster with the other members that you reset. "
                        "Members that still have data will refuse this node. If its old data is "
                        "restored later, all writes from now on will be lost.",
                        settings.name));
    required(
        real::cluster::prepareForNewCluster(real::cluster::posixFilesystem(), settings.directory));
    std::cout << "Start the node:\n  " << commandFor(repair, "") << '\n';
}

constexpr std::array repairVerbs{
    RepairCommand{"inspect", "shows the contents of the data directory, and the recovery options",
                  inspect},
    RepairCommand{"snapshot", "saves the keys in the data directory to a file", snapshot},
    RepairCommand{"replace", "prepares an empty data directory in place of a lost one", replace},
    RepairCommand{"recover", "restarts the cluster from this member's data alone", recover},
    RepairCommand{"unmark", "lets the node start on data that is, or may be, outdated", unmark},
    RepairCommand{"reconfigure", "lets the node start with changed members or parameters",
                  reconfigure},
    RepairCommand{"reset", "prepares an empty data directory for a new, empty cluster", reset},
};

} // namespace

const RepairCommand* findRepairCommand(std::string_view name)
{
    const auto* found = std::ranges::find(repairVerbs, name, &RepairCommand::name);
    return found == repairVerbs.end() ? nullptr : found;
}

std::string repairHelp()
{
    std::string lines;
    for (const auto& verb : repairVerbs) {
        lines += fmt::format("  {:12} {}\n", verb.name, verb.help);
    }
    return lines;
}

std::string nodeOptionsText(const std::string& config, const std::string& data)
{
    if (config.empty()) {
        return "[the same options]";
    }
    return "--config " + shellQuoted(config) + (data.empty() ? "" : " --data " + shellQuoted(data));
}

} // namespace lightcone::node_program
