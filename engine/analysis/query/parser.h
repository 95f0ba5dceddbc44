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
    Parser(std::vector<Token> tokens, const Context& context);

    Expression whole();
    /// The same for an expression of any type.
    Expression wholeValue();

    bool asksEvents = false;
    bool asksCluster = false;
    bool asksPastStates = false;
    std::uint32_t pasts = 0;

private:
    [[noreturn]] static void stop(std::size_t column, std::string message);

    [[nodiscard]] const Token& peek() const { return m_tokens[m_at]; }
    [[nodiscard]] bool isWord(std::string_view word) const;
    [[nodiscard]] bool isSymbol(std::string_view symbol) const;
    bool accept(std::string_view word, std::string_view symbol);
    void expectSymbol(std::string_view symbol, const Token& opened);
    void descend(std::size_t column);
    void needTruth(const Expression&) const;
    [[nodiscard]] Expression since(std::size_t token, Expression) const;

    static Expression make(Operator operation, std::size_t column, Sort sort,
                           std::vector<Expression> children = {});
    static std::vector<Expression> pair(Expression left, Expression right);
    static Expression joined(const Token& symbol, Expression left, Expression right);
    static Expression negated(const Token& minus, Expression positive);

    // parser.cpp
    Expression condition();
    Expression conjunction();
    Expression chain(Operator operation, std::string_view word, std::string_view symbol,
                     Expression (Parser::*operand)());
    Expression negation();
    Expression precededBy(Expression left);
    Expression comparison();
    Expression operandFor(const Expression& left, bool leftIsKey, Operator operation);
    Expression total();
    Expression primary();
    Expression value();
    Expression call(const Token& name);

    // parser_words.cpp
    Expression word();
    [[nodiscard]] std::vector<std::string> possibleValuesOf(const Expression&) const;
    [[nodiscard]] static bool isUnknown(const Expression&);
    static Expression unknown(const Token&);
    [[nodiscard]] Expression wordFor(const Expression& other, Expression word, const Token&,
                                     Operator operation) const;
    [[nodiscard]] Expression bareWord(const Token&);
    [[nodiscard]] std::optional<std::string> comparisonWith(const std::string& word) const;
    [[noreturn]] void unknownWord(const Token&) const;
    std::optional<Expression> eventWord(const Token&);
    [[nodiscard]] bool yieldsToField(const Token&) const;
    [[nodiscard]] bool isWordInText(const Expression& left) const;
    std::optional<Expression> oneOfSeveral(const Expression& left, Operator, const Token& symbol);
    Expression messageField(const Token&, std::string_view path);
    std::optional<Expression> nodeWord(const Token&, std::string_view path);
    std::optional<Expression> nodePath(const Token&);
    std::optional<Expression> contentWord(const Token&, std::string_view path);
    [[nodiscard]] std::vector<std::string> fieldNames() const;
    [[nodiscard]] bool takesEvents() const;

    std::vector<Token> m_tokens;
    const Context& m_context;
    std::size_t m_at = 0;
    unsigned m_depth = 0;
    bool m_atNode;
    bool m_takesKeys = true; ///< a word may be a key in a node's state
    bool m_tookKey = false; ///< such a key was used
};

} // namespace lightcone::analysis::query
