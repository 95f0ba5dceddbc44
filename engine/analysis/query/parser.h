#pragma once

#include "engine/analysis/query/expression.h"
#include "engine/analysis/query/lexer.h"
#include "engine/analysis/query/query.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::query {

/// A recursive descent parser with one function for each level of precedence. Errors are thrown,
/// and Query::parse catches them. parser.cpp has the grammar, parser_words.cpp the meaning of
/// words.
class Parser
{
public:
    Parser(std::vector<Token> tokens, const QueryContext& context);

    Expression parseQuery();
    /// Like parseQuery(), but accepts an expression of any type.
    Expression parseValueQuery();

    bool usesEvents = false;
    bool usesStates = false;
    bool usesPastStates = false;
    std::uint32_t precededByCount = 0;

private:
    [[noreturn]] static void throwError(std::size_t column, std::string message);

    [[nodiscard]] const Token& peek() const { return m_tokens[m_at]; }
    [[nodiscard]] bool isWord(std::string_view word) const;
    [[nodiscard]] bool isSymbol(std::string_view symbol) const;
    bool accept(std::string_view word, std::string_view symbol);
    void expectSymbol(std::string_view symbol, const Token& opened);
    void descend(std::size_t column);
    void requireBoolean(const Expression&) const;
    [[nodiscard]] Expression withSourceRange(std::size_t token, Expression) const;

    static Expression make(Operator operation, std::size_t column, StaticType sort,
                           std::vector<Expression> children = {});
    static std::vector<Expression> pair(Expression left, Expression right);
    static Expression makeArithmetic(const Token& symbol, Expression left, Expression right);
    static Expression negated(const Token& minus, Expression positive);

    // parser.cpp
    Expression parseCondition();
    Expression parseConjunction();
    Expression parseChain(Operator operation, std::string_view word, std::string_view symbol,
                          Expression (Parser::*operand)());
    Expression parseNegation();
    Expression parsePrecededBy(Expression left);
    Expression parseComparison();
    Expression parseRightOperand(const Expression& left, bool leftIsKey, Operator operation);
    Expression parseSum();
    Expression parsePrimary();
    Expression parseValue();
    Expression parseCall(const Token& name);

    // parser_words.cpp
    Expression parseWord();
    [[nodiscard]] std::vector<std::string> possibleValuesOf(const Expression&) const;
    [[nodiscard]] static bool isUnknown(const Expression&);
    static Expression unknown(const Token&);
    [[nodiscard]] Expression resolveComparedWord(const Expression& other, Expression word,
                                                 const Token&, Operator operation) const;
    [[nodiscard]] Expression bareWord(const Token&);
    [[nodiscard]] std::optional<std::string> suggestComparison(const std::string& word) const;
    [[noreturn]] void unknownWord(const Token&) const;
    std::optional<Expression> eventWord(const Token&);
    [[nodiscard]] bool yieldsToField(const Token&) const;
    [[nodiscard]] bool isWordInText(const Expression& left) const;
    std::optional<Expression> parseMembershipTest(const Expression& left, Operator,
                                                  const Token& symbol);
    Expression messageField(const Token&, std::string_view path);
    std::optional<Expression> nodeWord(const Token&, std::string_view path);
    std::optional<Expression> nodePath(const Token&);
    std::optional<Expression> contentWord(const Token&, std::string_view path);
    [[nodiscard]] std::vector<std::string> fieldNames() const;
    [[nodiscard]] bool allowsEvents() const;

    std::vector<Token> m_tokens;
    const QueryContext& m_context;
    std::size_t m_at = 0;
    unsigned m_depth = 0;
    bool m_atNode;
    bool m_takesKeys = true; ///< true if a word may be read as a key in a node's state
    bool m_tookKey = false; ///< true if a word was read as such a key
};

} // namespace lightcone::analysis::query
