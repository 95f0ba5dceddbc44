#include "app/cli/nodes/cluster.h"

#include "engine/describe/words.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/scenario/parser/binding.h"

#include <filesystem>
#include <optional>
#include <string_view>

namespace lightcone::cli {

void addClusterOptions(Options& given)
{
    given.add()("cluster", options::value<std::string>(), "the expected name of the cluster")(
        "protocol", options::value<std::string>(), "the protocol that the cluster must run")(
        "authority", options::value<std::string>(), "TLS: the cluster's CA certificate (PEM file)")(
        "ca", options::value<std::string>(), "the same as --authority")(
        "certificate", options::value<std::string>(), "TLS: the client certificate (PEM file)")(
        "key", options::value<std::string>(), "TLS: the client's private key (PEM file)")(
        "token-file", options::value<std::string>(),
        "without TLS: the file with the operator's token")(
        "answer-timeout", options::value<std::string>()->default_value("500ms"),
        "how long to wait for a node's response before trying the next node; the default grows on "
        "a slow network")(
        "timeout", options::value<std::string>()->default_value("5s"),
        "deadline for an operation, including retries; the default grows on a slow network");
}

namespace {

/// Opens the TLS configuration. Command-line options override the files that the cluster file
/// names.
real::cluster::TlsPtr tlsOf(const Options& given, real::cluster::TlsFiles files)
{
    const std::string authority = given.has("authority") ? "authority" : "ca";
    const auto count = given.has(authority) + given.has("certificate") + given.has("key");
    if (count != 0 && count != 3) {
        refuse("expected --authority, --certificate and --key together");
    }
    if (count == 3) {
        files = {given.get<std::string>(authority), given.get<std::string>("certificate"),
                 given.get<std::string>("key")};
    }
    return files.isConfigured() ? required(real::cluster::openTls(files)) : nullptr;
}

std::vector<real::cluster::Address> addressesOf(std::string_view list)
{
    std::vector<real::cluster::Address> addresses;
    while (!list.empty()) {
        const auto comma = list.find(',');
        addresses.push_back(required(real::cluster::parseAddress(list.substr(0, comma))));
        list.remove_prefix(comma == std::string_view::npos ? list.size() : comma + 1);
    }
    if (addresses.empty()) {
        refuse("expected the address of a node, HOST:PORT");
    }
    return addresses;
}

} // namespace

bool isClusterFile(const std::string& where)
{
    std::error_code ignored;
    return where.ends_with(".toml") || std::filesystem::is_regular_file(where, ignored);
}

std::optional<std::string> tokenOf(const Options& given)
{
    const auto file = given.find("token-file");
    return file ? std::optional(required(real::cluster::readTokenFile(*file))) : std::nullopt;
}

real::cluster::ClientPlan clientPlanOf(const Options& given, const std::string& where)
{
    real::cluster::ClientPlan plan;
    plan.software = "lightcone-cli " LIGHTCONE_VERSION;
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    real::cluster::TlsFiles tlsFiles;
    std::string addresses = where;
    if (isClusterFile(where)) {
        const auto file = required(real::cluster::readClusterFile(where));
        plan.cluster = file.cluster;
        plan.clusterId = file.clusterId;
        plan.protocol = file.protocol;
        plan.token = file.token;
        tlsFiles = file.tls;
        addresses.clear();
        for (const auto& member : file.members) {
            addresses += (addresses.empty() ? "" : ",") + member.peer;
        }
    }
    plan.addresses = addressesOf(addresses);
    plan.cluster = given.find("cluster").value_or(plan.cluster);
    plan.protocol = given.find("protocol").value_or(plan.protocol);
    plan.tls = tlsOf(given, tlsFiles);
    plan.token = tokenOf(given).value_or(plan.token);
    plan.settings.timeout = durationOf(given, "answer-timeout");
    plan.settings.patience = durationOf(given, "timeout");
    plan.adaptsTimeout = given.isDefault("answer-timeout");
    plan.adaptsDeadline = given.isDefault("timeout");
    return plan;
}

real::cluster::AdminPlan adminPlanOf(const std::string& where,
                                     const real::cluster::ClientPlan& client)
{
    real::cluster::AdminPlan plan;
    plan.tls = client.tls;
    // One timeout each for connecting, the TLS handshake, the hello and the request.
    plan.timeout = 4 * client.settings.timeout;
    plan.hello = real::cluster::explorersHello(client.software, client.cluster, client.token);
    plan.hello.protocol = client.protocol;
    plan.hello.belongs.clusterId = client.clusterId;
    if (isClusterFile(where)) {
        const auto file = required(real::cluster::readClusterFile(where));
        plan.peers = client.addresses;
        for (const auto& member : file.members) {
            plan.addresses.push_back(member.control);
        }
    } else {
        for (const auto& address : client.addresses) {
            plan.addresses.push_back(address.text());
        }
    }
    return plan;
}

Arguments filesOfCluster(const Options& given, const std::string& where)
{
    Arguments files{where};
    for (const auto* option : {"authority", "ca", "certificate", "key", "token-file"}) {
        if (given.has(option)) {
            files.push_back(given.get<std::string>(option));
        }
    }
    // Only a regular file is read here, because a pipe can be read only once.
    std::error_code ignored;
    const auto file = std::filesystem::is_regular_file(where, ignored)
        ? real::cluster::TomlFile::read(where)
        : fail({});
    if (!file) {
        return files;
    }
    auto root = file->root();
    if (const auto token = root.text("token_file"); token && *token) {
        files.push_back(file->pathOf((*token)->value));
    }
    if (const auto tls = real::cluster::readTlsFiles(root, *file)) {
        files.insert(files.end(), {tls->authority, tls->certificate, tls->key});
    }
    return files;
}

Result<node::PayloadPtr> requestFor(const real::cluster::ClusterClient& cluster,
                                    const std::string& words)
{
    const auto request =
        scenario::parser::requestOf({words}, cluster.protocol(), namesOf(cluster.welcome()));
    return request ? request : fail(request.error().message);
}

Result<real::cluster::OperationResult> execute(boost::asio::io_context& context,
                                               real::cluster::ClusterClient& cluster,
                                               const std::string& words)
{
    const auto request = requestFor(cluster, words);
    if (!request) {
        return request.error();
    }
    auto answered = submitAndWait(context, cluster, *request);
    if (answered.answer != node::Answer::Done) {
        const bool unknown = answered.answer == node::Answer::Unknown;
        return fail("'" + words + (unknown ? "' may or may not have been executed: " : "' failed: ")
                    + whyNotDone(answered));
    }
    return answered;
}

Result<node::PayloadPtr> putRequest(const node::Protocol& protocol, const std::string& key,
                                    const std::string& value)
{
    scenario::parser::SourceText source;
    source.text = "put key=" + describe::quoted(key) + " value=" + describe::quoted(value);
    return scenario::parser::requestOf(source, protocol, describe::plainNames());
}

} // namespace lightcone::cli
