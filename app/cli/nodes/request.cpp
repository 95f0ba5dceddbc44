#include "app/cli/json_text.h"
#include "app/cli/nodes/cluster.h"
#include "engine/core/ascii.h"
#include "engine/describe/json.h"
#include "engine/describe/text.h"
#include "engine/describe/words.h"
#include "engine/real/cluster/client/load.h"
#include "engine/real/cluster/clocks.h"
#include "engine/scenario/parser/binding.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <iostream>
#include <optional>

namespace lightcone::cli {

namespace {

/// Joins the command-line arguments into one request text. Quotes each value that is empty or
/// contains whitespace.
std::string joined(const std::vector<std::string>& words)
{
    if (words.size() == 1) {
        return words.front(); // The whole request is one argument, such as "put x 1".
    }
    std::string text;
    for (const auto& word : words) {
        const auto equals = word.find('=');
        const bool hasName = equals != std::string::npos && equals != 0
            && std::all_of(word.begin(), word.begin() + static_cast<std::ptrdiff_t>(equals),
                           ascii::isAlnum);
        const auto value = hasName ? word.substr(equals + 1) : word;
        const bool needsQuotes = value.empty() || value.find_first_of(" \t\n") != std::string::npos;
        text += (text.empty() ? "" : " ") + (hasName ? word.substr(0, equals + 1) : "")
            + (needsQuotes ? describe::quoted(value) : value);
    }
    return text;
}

void print(const real::cluster::OperationResult& answered, Duration took,
           const describe::NodeNames& names, bool asJson)
{
    const auto by = answered.by ? names.name(answered.by) : std::string();
    const auto value = answered.body ? answered.body->describe() : describe::Value();
    const std::string word = describe::enumeratorName(describe::nameOf(answered.answer));
    if (asJson) {
        boost::json::object row{
            {"answer", word}, {"by", by}, {"tries", answered.tries}, {"nanoseconds", took.count()}};
        row["reply"] = value.exists() ? describe::toJson(value, names) : boost::json::value();
        std::cout << prettyJson(row);
    } else {
        std::cout << word << (by.empty() ? "" : " by " + by) << " in " << trace::durationText(took)
                  << (value.exists() ? ": " + describe::toText(value, names) : "") << '\n';
        if (answered.answer == node::Answer::Unknown) {
            std::cerr << "lightcone-cli request: " << (value.exists() ? "" : "timed out: ")
                      << "the request may or may not have been executed\n";
        }
    }
}

int exitStatusOfAnswer(const node::Payload& request, const real::cluster::OperationResult& answered,
                       const node::Card& card)
{
    if (answered.answer != node::Answer::Done) {
        return answered.answer == node::Answer::Unknown ? exitUndecided : exitFailed;
    }
    trace::RunInfo about;
    about.card = card;
    return answered.body && real::cluster::reportedFailure(about, request, *answered.body)
        ? exitFailed
        : exitSuccess;
}

} // namespace

int request(const Arguments& arguments)
{
    Options given("request");
    given.add()("node", options::value<std::string>(),
                "send the request only to this node")("json", "print a JSON object");
    addClusterOptions(given);
    given.addPositionalList("words");
    given.parse(arguments);
    const auto words = given.list("words");
    if (words.size() < 2) {
        refuse("expected a cluster and a request: HOST:PORT[,HOST:PORT…] put x 1");
    }
    const auto plan = clientPlanOf(given, words.front());

    boost::asio::io_context context(1);
    const auto cluster = required(openCluster(context, plan));
    const auto names = namesOf(cluster->welcome());
    const auto body = required(requestFor(*cluster, joined({words.begin() + 1, words.end()})));
    const auto name = given.find("node");
    const auto only = name ? names.find(*name) : NodeId{};
    if (!only) {
        refuse("there is no member named '" + name.value_or("") + "'");
    }

    const auto begin = real::cluster::steadyNow();
    const auto answered = submitAndWait(context, *cluster, body, *only);
    print(answered, real::cluster::steadyNow() - begin, names, given.has("json"));
    return exitStatusOfAnswer(*body, answered, cluster->protocol().card());
}

} // namespace lightcone::cli
