#include "engine/scenario/parser/named_nodes.h"

#include "engine/analysis/query/lexer.h"
#include "engine/analysis/query/vocabulary.h"
#include "engine/describe/text.h"
#include "engine/scenario/parser/workload.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::scenario::parser {
namespace {

/// Returns `named` without the names that already have a meaning in queries, such as field names.
NamedNodes usableIn(const analysis::query::QueryContext& context, NamedNodes named)
{
    const auto words = analysis::query::vocabulary(context);
    std::erase_if(named, [&](const auto& each) {
        return std::ranges::binary_search(words, each.first)
            || std::ranges::binary_search(words, "msg." + each.first);
    });
    return named;
}

bool isRoleOf(const node::Card& card, const std::string& word)
{
    const auto field = card.state ? card.state->fieldWith(describe::Facet::Role) : std::nullopt;
    return field
        && std::ranges::any_of(card.state->fields[*field].shape->enumerators,
                               [&](const auto& each) { return each.name == word; });
}

/// Returns an error if the query compares a role with a `let` name. In `leader != old`, the user
/// means the leading node, but the query would read the field `leader` of the newest message.
std::optional<Error> roleComparedIn(const std::vector<analysis::query::Token>& tokens,
                                    const NamedNodes& named, const node::Card& card)
{
    using Kind = analysis::query::Token::Kind;
    std::vector<bool> open; // for each open parenthesis: true if it follows any, all or count
    for (std::size_t i = 0; i + 2 < tokens.size(); ++i) {
        if (tokens[i].kind == Kind::Symbol && tokens[i].text == "(") {
            const auto before = i > 0 && tokens[i - 1].kind == Kind::Word ? tokens[i - 1].text : "";
            open.push_back(before == "any" || before == "all" || before == "count");
        } else if (tokens[i].kind == Kind::Symbol && tokens[i].text == ")" && !open.empty()) {
            open.pop_back();
        }
        const auto& sign = tokens[i + 1].text;
        const bool isNameFirst = named.contains(tokens[i].text);
        const auto& name = tokens[isNameFirst ? i : i + 2];
        const auto& role = tokens[isNameFirst ? i + 2 : i];
        if ((sign == "==" || sign == "!=" || sign == "=" || sign == "is") && name.kind == Kind::Word
            && role.kind == Kind::Word && named.contains(name.text) && isRoleOf(card, role.text)
            && !std::ranges::contains(open, true)) {
            const auto& field = card.state->fields[*card.state->fieldWith(describe::Facet::Role)];
            return fail(fmt::format("'{0}' is a role, which several nodes can have: did you mean "
                                    "'any({1} == {0} and id {2} {3})'?",
                                    role.text, field.name, sign, name.text),
                        0, role.column);
        }
    }
    return std::nullopt;
}

/// Extends `names` so that it also resolves the `let` names. `named` must outlive the result.
describe::NodeNames withLetNames(describe::NodeNames names, const NamedNodes& named)
{
    names.find = [&named, find = std::move(names.find)](std::string_view word) {
        const auto found = named.find(std::string(word));
        return find(found != named.end() ? std::string_view(found->second) : word);
    };
    return names;
}

/// Replaces the `let` names where the request expects a node. A key or a value with the same
/// spelling stays.
std::string requestWithNamesResolved(std::string words, const NamedNodes& named,
                                     const trace::RunInfo& about)
{
    const auto start = words.find(' ');
    const auto request =
        std::ranges::find(about.card.requests, words.substr(0, start), &node::RequestCard::name);
    if (start == std::string::npos || request == about.card.requests.end()) {
        return words;
    }
    const auto names = withLetNames(about.names(), named);
    const auto fieldsOf = [&](std::string_view text) {
        return describe::parseFields(request->byDefault, text.substr(start), names);
    };
    constexpr std::string_view separators = " \t\",:=/(){}[]";
    const auto meant = fieldsOf(words);
    // Leave the request unchanged unless the `let` names help to parse it further. The names are
    // replaced even in an invalid request, so that its error does not blame a name.
    const auto plain =
        describe::parseFields(request->byDefault, words.substr(start), about.names());
    if (plain || (!meant && meant.error().column <= plain.error().column)) {
        return words;
    }
    for (auto at = words.find_first_not_of(separators, start); at != std::string::npos;) {
        auto length = std::min(words.find_first_of(separators, at), words.size()) - at;
        if (const auto found = named.find(words.substr(at, length)); found != named.end()) {
            auto replaced = std::string(words).replace(at, length, found->second);
            if (const auto fields = fieldsOf(replaced); !meant || (fields && *fields == *meant)) {
                words = std::move(replaced);
                length = found->second.size();
            }
        }
        at = words.find_first_not_of(separators, at + length);
    }
    return words;
}

std::string mixWithNamesResolved(const std::string& mix, const NamedNodes& named,
                                 const trace::RunInfo& about)
{
    std::string resolved;
    const auto* copied = mix.data();
    for (const auto words : writtenRequestsIn(mix)) {
        resolved.append(copied, words.data());
        resolved += requestWithNamesResolved(std::string(words), named, about);
        copied = words.data() + words.size();
    }
    return resolved.append(copied, mix.data() + mix.size());
}

} // namespace

Result<analysis::query::Query> queryWithNames(std::string_view text, const NamedNodes& named,
                                              const trace::RunInfo& about,
                                              analysis::query::Scope scope)
{
    auto context = analysis::query::QueryContext::forRun(about, scope);
    auto plain = analysis::query::Query::parse(text, context);
    if (plain || named.empty()) {
        return plain;
    }
    const auto usable = usableIn(context, named);
    if (const auto tokens = analysis::query::tokenize(text);
        tokens && scope == analysis::query::Scope::Both) {
        if (auto doubt = roleComparedIn(*tokens, usable, about.card)) {
            return std::move(*doubt);
        }
    }
    const auto parseWith = [&, own = context.names](const NamedNodes& some) {
        context.names = withLetNames(own, some);
        return analysis::query::Query::parse(text, context);
    };
    auto read = parseWith(usable);
    if (!read && usable.size() < named.size()) {
        // Retry with all names as nodes. For example, in `first.up`, `first` must be a `let` name
        // even if a message has such a field. If both parses fail, the later error probably belongs
        // to the intended meaning.
        if (auto asNodes = parseWith(named);
            asNodes || asNodes.error().column > read.error().column) {
            read = std::move(asNodes);
        }
    }
    if (read && read->usesPastStates()) {
        // Past states are evaluated from the start of the run, when no `let` line has run yet.
        return fail("a name defined by 'let' cannot be used in a state query after 'preceded by'",
                    0, 1);
    }
    return read;
}

NodeReference withNameResolved(NodeReference who, const NamedNodes& named,
                               const trace::RunInfo& about)
{
    auto& text = who.source.text;
    if (!who.query || named.empty()) {
        const auto found = named.find(text);
        text = found != named.end() ? found->second : text;
        return who;
    }
    const auto context = analysis::query::QueryContext::forRun(about, analysis::query::Scope::Node);
    const auto tokens = analysis::query::tokenize(text);
    if (!tokens || analysis::query::Query::parse(text, context)) {
        return who;
    }
    const auto usable = usableIn(context, named);
    for (auto token = tokens->rbegin(); token != tokens->rend(); ++token) {
        const auto found = usable.find(token->text.substr(0, token->text.find('.')));
        if (token->kind == analysis::query::Token::Kind::Word && found != usable.end()) {
            text.replace(token->column - 1, found->first.size(), found->second);
        }
    }
    return who;
}

Act withNamesResolved(Act act, const NamedNodes& named, const trace::RunInfo& about)
{
    for (auto* who : referencesIn(act)) {
        *who = withNameResolved(*who, named, about);
    }
    if (named.empty()) {
        return act;
    }
    if (auto* request = std::get_if<Request>(&act)) {
        request->body.text = requestWithNamesResolved(request->body.text, named, about);
    } else if (auto* load = std::get_if<Load>(&act)) {
        for (auto& setting : load->settings) {
            if (setting.key == "mix") {
                setting.value = mixWithNamesResolved(setting.value, named, about);
            }
        }
    }
    return act;
}

Result<NodeId> resolveLet(const Let& let, const NamedNodes& named, BindingContext context)
{
    std::vector<NodeId> except;
    for (const auto& who : let.except) {
        const auto other = nodeOf(withNameResolved(who, named, context.plan->about), context);
        if (!other) {
            return other.error();
        }
        except.push_back(*other);
    }
    context.except = except;
    return nodeOf(withNameResolved(let.node, named, context.plan->about), context);
}

} // namespace lightcone::scenario::parser
