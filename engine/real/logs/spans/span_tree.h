#pragma once

#include "engine/analysis/requests/imported_path.h"
#include "engine/real/logs/spans/span.h"

#include <map>

namespace lightcone::real::logs {

/// Finds the critical path of a distributed trace, and the call that made the trace fail.
class SpanTree
{
public:
    struct Span
    {
        const TracedSpan* traced = nullptr;
        NodeId node{};
        NodeId remote{}; ///< the called service, if that service has no spans
        Duration start{}; ///< on the clock of the span's own service
        Duration length{};
        bool isCalled = false; ///< true if a message started the span
        EventRef call{};
        EventRef begin{};
        EventRef end{};
        std::vector<std::size_t> children{}; ///< the children that the span may wait for
    };

    /// The tree adds a row to `rows` for each distinct name of a failed call.
    SpanTree(std::vector<Span>, std::vector<node::WaitCard>& rows);

    /// Returns the critical path of the root span. The path's events hold the numbers of EventRefs.
    analysis::requests::ImportedPath pathOf(std::size_t root);

private:
    /// The interval of a child span on its parent's clock, relative to the parent's start.
    struct ChildInterval
    {
        std::size_t span = 0;
        Duration from{};
        Duration to{};
        std::optional<std::size_t> nextTry{}; ///< the retry, if the span failed and was repeated
    };
    struct Visit;

    /// Returns the children that overlap the span, sorted by their end.
    [[nodiscard]] std::vector<ChildInterval> childrenOf(const Span&) const;
    [[nodiscard]] NodeId calleeOf(const Span&) const;
    [[nodiscard]] analysis::requests::PathSegment ownSegment(const Visit&,
                                                             const ChildInterval* earlier) const;
    [[nodiscard]] std::vector<analysis::requests::PathSegment> segmentsOf(std::size_t root) const;
    analysis::requests::Wait failureOf(std::size_t root);
    std::uint32_t rowOf(const std::string& name, bool isCall);

    std::vector<Span> m_spans;
    std::vector<node::WaitCard>* m_rows;
    std::map<std::pair<std::string, bool>, std::uint32_t> m_rowNumbers;
};

} // namespace lightcone::real::logs
