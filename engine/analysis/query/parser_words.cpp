#include "engine/analysis/query/parser.h"
#include "engine/analysis/query/static_type.h"
#include "engine/analysis/query/vocabulary.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <utility>

/// This file resolves a word of a query to a function, an attribute, a field, a node or a value.
namespace lightcone::analysis::query {

using describe::ShapeKind;

namespace {

/// Returns the expression inside any max(), min() or node prefix, such as `role` in `n1.role`.
const Expression& innermost(const Expression& expression)
{
    const auto* found = &expression;
    while ((found->operation == Operator::OfNode || found->operation == Operator::Max
            || found->operation == Operator::Min)
           && !found->children.empty()) {
        found = &found->children.front();
    }
    return *found;
}

bool isAmong(const std::string& word, const std::vector<std::string>& words)
{
    return std::ranges::find(words, word) != words.end();
}

/// Parses a request ID such as c4#3 or c4/3.
std::optional<RequestId> requestNamed(std::string_view text, const describe::NodeNames& names)
{
    const auto mark = text.find_first_of("#/");
    const auto client = names.find(std::string(text.substr(0, mark)));
    if (mark == std::string_view::npos || !client || !isClient(*client)) {
        return std::nullopt;
    }
    const auto sequence = trace::parsedNumber<decltype(RequestId::sequence)>(text.substr(mark + 1));
    return sequence ? std::optional(RequestId{*client, *sequence}) : std::nullopt;
}

} // namespace

Expression Parser::parseWord()
{
    const auto& token = m_tokens[m_at++];
    if (isSymbol("(")) {
        return parseCall(token);
    }
    if (token.text.find_first_of("#/") != std::string::npos) {
        throwError(token.column,
                   "'" + token.text + "' is a client request: write operation == " + token.text);
    }
    if (token.text == "true" || token.text == "false") {
        auto literal = make(Operator::Literal, token.column, StaticType::Boolean);
        literal.text = token.text;
        literal.truth = token.text == "true";
        return literal;
    }
    if (token.text == "now") {
        usesStates = usesStates || m_context.scope != Scope::Events;
        auto now = make(Operator::Now, token.column, StaticType::Time);
        now.text = token.text;
        return now;
    }
    if (m_atNode) {
        if (auto found = nodeWord(token, token.text)) {
            return *found;
        }
    } else if (auto found = eventWord(token)) {
        return *found;
    }
    if (auto found = nodePath(token)) {
        return *found;
    }
    const auto head = token.text.substr(0, token.text.find('.'));
    if (!m_atNode && allowsEvents() && isMessageField(*m_context.card, head)) {
        return messageField(token, token.text);
    }
    if (m_atNode && m_takesKeys) {
        if (auto found = contentWord(token, token.text)) {
            return *found;
        }
    }
    return unknown(token);
}

std::vector<std::string> Parser::possibleValuesOf(const Expression& expression) const
{
    std::vector<std::string> words;
    if (expression.operation == Operator::EventAttribute) {
        words = query::attributeValues(expression.text, *m_context.card);
    } else if (expression.operation == Operator::Message) {
        words = expression.text.empty() ? messageNames(*m_context.card)
                                        : messageFieldValues(*m_context.card, expression.text);
    } else if (const auto* shape = enumOf(innermost(expression).shape)) {
        for (const auto& enumerator : shape->enumerators) {
            words.push_back(enumerator.name);
        }
    }
    return words;
}

bool Parser::isUnknown(const Expression& expression)
{
    return expression.operation == Operator::Literal && expression.staticType == StaticType::Word
        && !expression.truth;
}

/// Returns an unresolved word. It becomes a value if the other side of a comparison accepts it.
Expression Parser::unknown(const Token& token)
{
    auto word = make(Operator::Literal, token.column, StaticType::Word);
    word.text = token.text;
    return word;
}

Expression Parser::resolveComparedWord(const Expression& other, Expression word, const Token& token,
                                       Operator operation) const
{
    const auto words = possibleValuesOf(other);
    const bool listed = std::find(words.begin(), words.end(), word.text) != words.end();
    const bool isNone = word.text == "none";
    if (operation != Operator::Contains && !words.empty() && !listed && !isNone) {
        throwError(token.column,
                   "expected " + alternativesText(words, word.text) + ", found '" + word.text
                       + "'");
    }
    if (other.staticType == StaticType::Node && !isNone) {
        throwError(token.column,
                   "expected a node such as " + m_context.names.name(NodeId(1)) + ", found '"
                       + word.text + "'");
    }
    if (isUnknown(other)) {
        unknownWord(token);
    }
    word.truth = true; // marks the word as resolved
    if (isNone && other.staticType != StaticType::Word) {
        word.staticType = StaticType::Anything;
    }
    return word;
}

/// Resolves a word that is not a node's field as a key of the state's only map. This requires a map
/// from strings to numbers.
std::optional<Expression> Parser::contentWord(const Token& token, std::string_view path)
{
    const auto contents =
        m_context.card->state ? m_context.card->state->contents() : std::optional<std::size_t>();
    if (!contents) {
        return std::nullopt;
    }
    const auto& field = m_context.card->state->fields[*contents];
    const bool numbers = field.shape->key && field.shape->key->kind == ShapeKind::Text
        && staticTypeOf(field.shape->of) == StaticType::Number;
    if (!numbers) {
        return std::nullopt;
    }
    auto found = nodeWord(token, field.name + "." + std::string(path));
    m_tookKey = true;
    return found;
}

bool Parser::allowsEvents() const
{
    return m_context.scope == Scope::Events || m_context.scope == Scope::Both;
}

std::optional<Expression> Parser::eventWord(const Token& token)
{
    const auto dot = token.text.find('.');
    const auto head = std::string_view(token.text).substr(0, dot);
    const auto* attribute = dot == std::string::npos ? find(eventAttributes(), head) : nullptr;
    if (attribute != nullptr && attribute->yieldsToField && yieldsToField(token)) {
        return std::nullopt;
    }
    if (token.text == "topic" && hasTopics(*m_context.card) && !yieldsToField(token)) {
        static constexpr Attribute topic{"topic", StaticType::Word, "the topic of a log line"};
        attribute = &topic;
    }
    // `applies` is an attribute only before an equality operator. Elsewhere it is a plain word, as
    // in `note ~ applies`.
    if (token.text == "applies"
        && (isSymbol("==") || isSymbol("=") || isSymbol("!=") || peek().text == "is")
        && !yieldsToField(token)) {
        static constexpr Attribute applies{"applies", StaticType::Word,
                                           "a rule that the step followed"};
        attribute = &applies;
    }
    if (attribute == nullptr && head != "msg") {
        return std::nullopt;
    }
    if (!allowsEvents()) {
        throwError(token.column,
                   "'" + token.text
                       + "' refers to an event, but this query can only refer to node states");
    }
    usesEvents = true;
    if (attribute != nullptr) {
        auto expression = make(Operator::EventAttribute, token.column, attribute->staticType);
        expression.text = token.text;
        return expression;
    }
    if (dot == std::string::npos) {
        return make(Operator::Message, token.column, StaticType::Word);
    }
    const auto field = token.text.substr(dot + 1, token.text.find('.', dot + 1) - dot - 1);
    if (!isMessageField(*m_context.card, field)) {
        throwError(token.column + 4, "no message has a field '" + field + "'");
    }
    return messageField(token, std::string_view(token.text).substr(dot + 1));
}

/// Returns whether the word means a message field rather than the event attribute of the same name.
/// In a comparison with a request ID, such as `operation == c4#3`, it always means the attribute.
bool Parser::yieldsToField(const Token& token) const
{
    const bool withRequest =
        m_at + 1 < m_tokens.size() && m_tokens[m_at + 1].text.find('#') != std::string::npos;
    return !withRequest && isMessageField(*m_context.card, token.text);
}

/// Returns whether the next word is literal text to match against `note` or `text`, although it
/// looks like a request ID or names a message field. Notes have no message fields, so the word is
/// not ambiguous.
bool Parser::isWordInText(const Expression& left) const
{
    const auto& token = peek();
    const bool inText = left.operation == Operator::EventAttribute
        && (left.text == "note" || left.text == "text") && token.kind == Token::Kind::Word;
    if (!inText || m_tokens[m_at + 1].text == "(") {
        return false;
    }
    return token.text.find_first_of("#/") != std::string::npos
        || (isMessageField(*m_context.card, token.text)
            && find(eventAttributes(), token.text) == nullptr && !m_context.names.find(token.text));
}

/// Parses a comparison with `operation`, `anyKey` or `applies`. An event can have several requests,
/// keys or rules, so == holds if any of them is the given value.
std::optional<Expression> Parser::parseMembershipTest(const Expression& left, Operator operation,
                                                      const Token& symbol)
{
    const bool isAttribute = left.operation == Operator::EventAttribute;
    const bool isRequest = isAttribute && left.text == "operation";
    const bool isRule = isAttribute && left.text == "applies";
    if (!isRequest && !isRule && !(isAttribute && left.text == "anyKey")) {
        return std::nullopt;
    }
    if (operation != Operator::Equal && operation != Operator::Unequal) {
        throwError(symbol.column, "'" + left.text + "' can only be compared with == or !=");
    }
    const auto& token = peek();
    auto asked =
        make(isRequest ? Operator::MadeFor : Operator::HasKey, symbol.column, StaticType::Boolean);
    asked.text = token.text;
    if (isRequest) {
        const auto request = requestNamed(token.text, m_context.names);
        if (!request) {
            throwError(token.column,
                       "expected a client request such as " + m_context.names.name(clientId(1))
                           + "#1, found " + displayText(token));
        }
        asked.node = request->client;
        asked.number = request->sequence;
    } else if (isRule) {
        asked.operation = Operator::Applies;
        if (const auto rules = possibleValuesOf(left); !isAmong(token.text, rules)) {
            throwError(token.column,
                       rules.empty() ? "this run does not record the rules of its algorithm"
                                     : "expected " + alternativesText(rules, token.text)
                               + ", found " + displayText(token));
        }
    } else if (token.kind == Token::Kind::Symbol || token.kind == Token::Kind::End) {
        throwError(token.column, "expected a key, found " + displayText(token));
    }
    ++m_at;
    return operation == Operator::Equal
        ? std::move(asked)
        : make(Operator::Not, symbol.column, StaticType::Boolean, {std::move(asked)});
}

/// Returns an expression that reads a path in the event's message.
Expression Parser::messageField(const Token& token, std::string_view path)
{
    usesEvents = true;
    auto message = make(Operator::Message, token.column, StaticType::Anything);
    message.text = path;
    message.sourceText = token.text;
    message.types = messageFieldTypes(*m_context.card, path);
    if (message.types == 0) {
        throwError(token.column + token.text.size() - path.size(),
                   "no message has '" + message.text + "'");
    }
    return message;
}

/// Resolves a node attribute such as `up`, or a path into the current node's state.
std::optional<Expression> Parser::nodeWord(const Token& token, std::string_view path)
{
    const auto head = path.substr(0, path.find('.'));
    if (const auto* attribute = find(nodeAttributes(), path)) {
        auto expression = make(Operator::NodeAttribute, token.column, attribute->staticType);
        expression.text = path;
        usesStates = true;
        return expression;
    }
    const auto& state = m_context.card->state;
    if (!state || !state->fieldIndex(head)) {
        return std::nullopt;
    }
    usesStates = true;
    auto expression = make(Operator::NodeField, token.column, StaticType::Anything);
    expression.text = withNodeNumbers(state, path, m_context.names);
    expression.sourceText = path;
    expression.shape = shapeAt(state, path);
    expression.staticType = staticTypeOf(expression.shape);
    expression.types = typesAt(state, path);
    if (expression.types == 0) {
        const auto wrong = pathErrorOf(state, path);
        throwError(token.column + token.text.size() - (path.size() - wrong.offset), wrong.message);
    }
    return expression;
}

/// Resolves a node such as `n4`, or a field of a node such as `n4.role`.
std::optional<Expression> Parser::nodePath(const Token& token)
{
    const auto dot = token.text.find('.');
    const auto node = m_context.names.find(token.text.substr(0, dot));
    if (!node) {
        return std::nullopt;
    }
    if (dot == std::string::npos) {
        auto literal = make(Operator::Literal, token.column, StaticType::Node);
        literal.text = token.text;
        literal.node = *node;
        return literal;
    }
    if (m_context.scope == Scope::Events) {
        throwError(token.column,
                   "'" + token.text
                       + "' refers to a node's state, but this query can only refer to events");
    }
    const auto path = std::string_view(token.text).substr(dot + 1);
    auto inner = nodeWord(token, path);
    if (!inner) {
        inner = contentWord(token, path);
    }
    if (!inner) {
        throwError(token.column + dot + 1,
                   "expected a field of a node (" + alternativesText(fieldNames(), path)
                       + "), found '" + std::string(path) + "'");
    }
    auto expression = make(Operator::OfNode, token.column, inner->staticType);
    expression.text = token.text;
    expression.node = *node;
    expression.shape = inner->shape;
    expression.types = inner->types;
    expression.children.push_back(std::move(*inner));
    return expression;
}

std::vector<std::string> Parser::fieldNames() const
{
    std::vector<std::string> names;
    if (m_context.card->state) {
        for (const auto& field : m_context.card->state->fields) {
            names.push_back(field.name);
        }
    }
    for (const auto& attribute : nodeAttributes()) {
        names.emplace_back(attribute.name);
    }
    return names;
}

/// Resolves a word that stands alone and is not a field. A message type's name means `msg is NAME`.
Expression Parser::bareWord(const Token& token)
{
    if (m_atNode || !allowsEvents() || !isAmong(token.text, messageNames(*m_context.card))) {
        unknownWord(token);
    }
    usesEvents = true;
    auto name = unknown(token);
    name.truth = true; // marks the word as resolved
    auto type = make(Operator::Message, token.column, StaticType::Word);
    auto compared = make(Operator::Equal, token.column, StaticType::Boolean,
                         pair(std::move(type), std::move(name)));
    compared.text = token.text;
    return compared;
}

/// Suggests the comparison that a user probably meant by a lone value, such as "kind == reply" for
/// "reply".
std::optional<std::string> Parser::suggestComparison(const std::string& word) const
{
    const auto& card = *m_context.card;
    if (m_context.scope != Scope::Events && card.state) {
        for (const auto& field : card.state->fields) {
            const auto* values = enumOf(field.shape);
            if (values != nullptr
                && std::ranges::any_of(values->enumerators,
                                       [&](const auto& each) { return each.name == word; })) {
                const auto compared = field.name + " == " + word;
                return m_atNode ? compared : "any(" + compared + ")";
            }
        }
    }
    if (allowsEvents() && !m_atNode && isAmong(word, query::attributeValues("applies", card))) {
        return "applies == " + word;
    }
    for (const auto& attribute : eventAttributes()) {
        if (allowsEvents() && !m_atNode
            && isAmong(word, query::attributeValues(attribute.name, card))) {
            return std::string(attribute.name) + " == " + word;
        }
    }
    return std::nullopt;
}

void Parser::unknownWord(const Token& token) const
{
    const auto names = fieldNames();
    const bool isField = std::find(names.begin(), names.end(), token.text) != names.end();
    if (isField && !m_atNode && m_context.scope != Scope::Events) {
        throwError(token.column,
                   "'" + token.text + "' belongs to a node: put a node before it, as in "
                       + m_context.names.name(NodeId(1)) + "." + token.text
                       + ", or aggregate over all nodes, as in count(" + token.text + " …)");
    }
    if (const auto meant = suggestComparison(token.text)) {
        throwError(token.column,
                   displayText(token) + " is a value: did you mean '" + *meant + "'?");
    }
    if ((m_atNode || !allowsEvents()) && isAmong(token.text, messageNames(*m_context.card))) {
        throwError(token.column,
                   displayText(token)
                       + " is a message, but this query can only refer to node states");
    }
    auto known = vocabulary(m_context);
    for (const auto* keyword : {"and", "or", "not", "is", "preceded by"}) {
        std::erase(known, keyword);
    }
    std::erase(known, token.text);
    throwError(token.column,
               "expected a field, an attribute or a node (" + alternativesText(known, token.text)
                   + "), found " + displayText(token));
}

} // namespace lightcone::analysis::query
