#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "engine/describe/json.h"
#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"

#include <iostream>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace lightcone::cli {

namespace {

namespace json = boost::json;

/// Converts the bound of a parameter's range to JSON. A duration becomes nanoseconds, and a bound
/// that refers to another parameter becomes that parameter's name.
json::value toJson(const node::RangeEnd& end)
{
    return std::visit(
        [](const auto& value) -> json::value {
            using End = std::remove_cvref_t<decltype(value)>;
            if constexpr (std::is_same_v<End, std::monostate>) {
                return nullptr;
            } else if constexpr (std::is_same_v<End, Duration>) {
                return value.count();
            } else {
                return json::value(value);
            }
        },
        end);
}

json::object toJson(const node::ParameterCard& parameter)
{
    json::object row{{"name", parameter.name},
                     {"text", parameter.text},
                     {"default", describe::toJson(parameter.byDefault)},
                     {"from", toJson(parameter.range.from)},
                     {"to", toJson(parameter.range.to)}};
    json::array values;
    for (const auto& each : parameter.byDefault.shape()->enumerators) {
        values.emplace_back(each.name);
    }
    row["values"] = std::move(values);
    return row;
}

json::object toJson(const node::Card& card)
{
    json::object object{
        {"id", card.id}, {"title", card.title}, {"family", card.family}, {"summary", card.summary}};
    json::array sources(card.sources.begin(), card.sources.end());
    json::array roles;
    for (const auto& role : card.roles) {
        roles.push_back(json::object{{"name", role.name}, {"text", role.text}});
    }
    json::array parameters;
    for (const auto& parameter : card.parameters) {
        parameters.push_back(toJson(parameter));
    }
    json::array requests;
    for (const auto& request : card.requests) {
        requests.push_back(json::object{{"name", request.name},
                                        {"text", request.text},
                                        {"sample", request.sample},
                                        {"readOnly", request.readOnly},
                                        {"needsOperator", request.needsOperator}});
    }
    json::array invariants;
    for (const auto& invariant : card.invariants) {
        invariants.push_back(json::object{
            {"name", invariant.name}, {"text", invariant.text}, {"source", invariant.source}});
    }
    json::array mistakes;
    for (const auto& mistake : card.mistakes) {
        mistakes.push_back(json::object{
            {"name", mistake.name}, {"text", mistake.text}, {"caughtBy", mistake.caughtBy}});
    }
    auto& withoutEffect = object["withoutEffect"].emplace_array();
    for (const auto& answer : card.withoutEffect) {
        withoutEffect.push_back(json::object{
            {"reply", answer.reply}, {"when", answer.when}, {"heldBy", answer.heldBy}});
    }
    auto& guarantees = object["guarantees"].emplace_array();
    for (const auto& guarantee : card.guarantees) {
        guarantees.push_back(json::object{{"name", guarantee.name}, {"risk", guarantee.risk}});
    }
    object["sources"] = std::move(sources);
    object["roles"] = std::move(roles);
    object["parameters"] = std::move(parameters);
    object["requests"] = std::move(requests);
    object["invariants"] = std::move(invariants);
    object["mistakes"] = std::move(mistakes);
    auto& algorithm = object["algorithm"].emplace_array();
    for (const auto& group : card.pictures.algorithm) {
        json::array rules;
        for (const auto& rule : group.rules) {
            rules.push_back(json::object{
                {"name", rule.name},
                {"text", rule.text},
                {"purpose", rule.purpose},
                {"source", rule.source},
                {"when", rule.when},
                {"mistakes", json::array(rule.mistakes.begin(), rule.mistakes.end())}});
        }
        algorithm.push_back(json::object{{"title", group.title},
                                         {"when", group.when},
                                         {"core", !group.isFolded},
                                         {"rules", std::move(rules)}});
    }
    return object;
}

void print(const node::Card& card)
{
    std::cout << card.id << " · " << card.title << " (" << card.family << ")\n  " << card.summary
              << '\n';
    std::cout << "  parameters\n";
    for (const auto& parameter : card.parameters) {
        // The values of `mistake` are the injected bugs, which are listed separately.
        const auto values = parameter.name == "mistake" ? "" : node::valuesText(parameter);
        std::cout << "    " << parameter.name << '=' << describe::toText(parameter.byDefault)
                  << (values.empty() ? "" : " (" + values + ")") << "  " << parameter.text << '\n';
    }
    std::cout << "  requests\n";
    for (const auto& request : card.requests) {
        std::cout << "    " << request.sample << "  " << request.text
                  << (request.needsOperator
                          ? " Real nodes accept this request only from an operator."
                          : "")
                  << '\n';
    }
    std::cout << (card.withoutEffect.empty() ? ""
                                             : "  responses that guarantee no lasting effect\n");
    for (const auto& answer : card.withoutEffect) {
        std::cout << "    " << answer.reply << (answer.when.empty() ? "" : " with " + answer.when)
                  << ", enforced by the invariant '" << answer.heldBy << "'\n";
    }
    std::cout << (card.guarantees.empty() ? "" : "  guarantees that a setting can weaken\n");
    for (const auto& guarantee : card.guarantees) {
        std::cout << "    " << guarantee.name << ": " << guarantee.risk << '\n';
    }
    std::cout << "  invariants\n";
    for (const auto& invariant : card.invariants) {
        std::cout << "    " << invariant.name << ": " << invariant.text << " [" << invariant.source
                  << "]\n";
    }
    std::cout << "  injected bugs\n";
    for (const auto& mistake : card.mistakes) {
        std::cout << "    mistake=" << mistake.name << "  " << mistake.text
                  << " Caught by: " << mistake.caughtBy << ".\n";
    }
}

void printAlgorithm(const node::Card& card)
{
    const auto only = [](const std::string& when) {
        return when.empty() ? "" : " (with " + when + ")";
    };
    std::cout << (card.pictures.algorithm.empty() ? "" : "  algorithm\n");
    for (const auto& group : card.pictures.algorithm) {
        std::cout << "    " << group.title << only(group.when) << '\n';
        for (const auto& rule : group.rules) {
            std::cout << "      " << rule.name << only(rule.when) << "  " << rule.text
                      << "\n        " << rule.purpose
                      << (rule.source.empty() ? "" : " [" + rule.source + "]");
            for (const auto& mistake : rule.mistakes) {
                std::cout << " Violated by: " << mistake << '.';
            }
            std::cout << '\n';
        }
    }
}

} // namespace

int protocols(const Arguments& arguments)
{
    Options options("protocols");
    options.add()("json",
                  "print a JSON array of id, title, parameters, requests, invariants, mistakes");
    options.addPositional("protocol");
    options.parse(arguments);
    const auto all = node::catalog();
    std::vector<const node::Protocol*> shown(all.begin(), all.end());
    if (const auto requested = options.list("protocol"); !requested.empty()) {
        shown = {node::findProtocol(requested.front())};
        if (shown.front() == nullptr) {
            refuse("'" + requested.front() + "' is not a protocol (see lightcone-cli protocols)");
        }
    }
    if (options.has("json")) {
        json::array cards;
        for (const auto* protocol : shown) {
            cards.push_back(toJson(protocol->card()));
        }
        std::cout << prettyJson(cards);
        return exitSuccess;
    }
    bool first = true;
    for (const auto* protocol : shown) {
        std::cout << (first ? "" : "\n");
        print(protocol->card());
        if (shown.size() == 1) {
            printAlgorithm(protocol->card());
        }
        first = false;
    }
    return exitSuccess;
}

} // namespace lightcone::cli
