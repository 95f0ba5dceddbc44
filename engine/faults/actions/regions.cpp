#include "engine/faults/actions/regions.h"

#include "engine/describe/utf8.h"
#include "engine/faults/actions/suggestion.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/faults/network/link_model.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>

namespace lightcone::faults::actions {
namespace {

constexpr std::size_t maxRegions = 16;

/// Parses a description of regions. Errors are thrown, and regionsOf() catches them.
class RegionReader
{
public:
    RegionReader(std::string_view text, std::span<const node::Member> members,
                 std::uint32_t clients)
        : m_text(text)
        , m_ends(members.begin(), members.end())
    {
        for (std::uint32_t number = 1; number <= clients; ++number) {
            m_ends.push_back({clientId(number), fmt::format("c{}", number), " client"});
        }
    }

    std::vector<trace::Region> read()
    {
        for (advance(); !m_word.empty(); advance()) {
            if (m_word == "{" && !m_regions.empty()) {
                readNodes();
            } else if (const auto sign = m_word.find('='); sign == std::string_view::npos) {
                readName();
            } else if (const auto value = m_word.substr(sign + 1);
                       std::ranges::count(m_ends, value, &node::Member::name) > 0) {
                readNameAndNodes(sign);
            } else {
                readLatency(m_word.substr(0, sign), value);
            }
        }
        if (m_regions.size() < 2) {
            m_at = 0;
            wrong("expected at least two regions, as in 'eu us eu-us=40ms', or one of oneSite, "
                  "threeZones, twoRegions and threeContinents");
        }
        fillLatencies();
        std::map<std::string_view, std::size_t> turns;
        for (const auto& end : m_ends) {
            const auto listed = m_listed.find(end.id);
            const auto place =
                listed != m_listed.end() ? listed->second : turns[end.role]++ % m_regions.size();
            m_regions[place].nodes.push_back(end.id);
        }
        return std::move(m_regions);
    }

private:
    [[noreturn]] void wrong(std::string message) const
    {
        throw fail(std::move(message), 1, m_at + 1);
    }

    [[noreturn]] void expect(std::string_view what) const
    {
        wrong(fmt::format("expected {}, found '{}'", what, describe::utf8Prefix(m_word, 40)));
    }

    [[nodiscard]] std::size_t nextWord() const
    {
        return std::min(m_text.find_first_not_of(" \t,", m_at + m_word.size()), m_text.size());
    }

    [[nodiscard]] std::string_view wordAt(std::size_t offset) const
    {
        const auto rest = m_text.substr(offset);
        return rest.substr(0, std::max<std::size_t>(rest.find_first_of(" \t,{}"), 1));
    }

    void advance()
    {
        m_at = nextWord();
        m_word = wordAt(m_at);
    }

    void readName()
    {
        if (!isName(m_word)) {
            expect("a region name, or a latency such as eu-us=40ms");
        }
        const auto hasName = [this](const auto& end) {
            return end.name == m_word || end.role == m_word;
        };
        if (findRegion(m_regions, m_word) != nullptr || std::ranges::any_of(m_ends, hasName)) {
            expect("a name that no node, role or other region has");
        }
        if (m_regions.size() == maxRegions) {
            wrong(fmt::format("expected at most {} regions", maxRegions));
        }
        m_regions.push_back({std::string(m_word)});
    }

    void readNodes()
    {
        for (advance(); m_word != "}"; advance()) {
            if (m_word.empty()) {
                wrong("expected '}' after the nodes of a region");
            }
            addNode();
        }
    }

    /// Reads a region with its nodes, such as "eu=n1,n2".
    void readNameAndNodes(std::size_t sign)
    {
        m_word = m_word.substr(0, sign);
        readName();
        do {
            ++m_at; // skips the '=' or a comma
            advance();
            addNode();
        } while (m_text.substr(m_at + m_word.size()).starts_with(',') && isNodeNext());
    }

    [[nodiscard]] bool isNodeNext() const { return isName(wordAt(nextWord())); }

    void addNode()
    {
        const auto end = std::ranges::find(m_ends, m_word, &node::Member::name);
        if (end == m_ends.end()) {
            std::vector<std::string> names;
            std::ranges::transform(m_ends, std::back_inserter(names), &node::Member::name);
            wrong(fmt::format("unknown node '{}': {}", describe::utf8Prefix(m_word, 40),
                              suggestion(m_word, names)));
        }
        if (!m_listed.emplace(end->id, m_regions.size() - 1).second) {
            expect("each node in one region only");
        }
    }

    void readLatency(std::string_view pair, std::string_view value)
    {
        const auto latency = network::parseBoundedDuration(value);
        if (!latency) {
            wrong(latency.error().message);
        }
        auto& given = pair == "others" ? m_others : latencyNamed(pair);
        if (given) {
            expect("one latency for each pair");
        }
        given = *latency;
    }

    /// Returns the latency for a pair such as "eu-us". All pairs of names are tried, because a
    /// region's name may itself contain a hyphen.
    std::optional<Duration>& latencyNamed(std::string_view pair)
    {
        for (std::size_t a = 0; a < m_regions.size(); ++a) {
            for (std::size_t b = 0; b < m_regions.size(); ++b) {
                if (a != b && pair == m_regions[a].name + "-" + m_regions[b].name) {
                    return m_latencies[std::minmax(a, b)];
                }
            }
        }
        expect("a latency between two regions that were named before, or others=40ms");
    }

    void fillLatencies()
    {
        for (std::size_t a = 0; a < m_regions.size(); ++a) {
            for (std::size_t b = 0; b < m_regions.size(); ++b) {
                auto latency = a == b ? Duration{} : m_latencies[std::minmax(a, b)];
                latency = latency ? latency : m_others;
                if (!latency) {
                    wrong(fmt::format("expected a latency such as {}-{}=40ms, or others=40ms, at "
                                      "the end of the 'regions' line",
                                      m_regions[a].name, m_regions[b].name));
                }
                m_regions[a].latencies.push_back(*latency);
            }
        }
    }

    std::string_view m_text;
    std::size_t m_at = 0;
    std::string_view m_word;
    std::vector<node::Member> m_ends;
    std::vector<trace::Region> m_regions;
    std::map<NodeId, std::size_t> m_listed;
    std::map<std::pair<std::size_t, std::size_t>, std::optional<Duration>> m_latencies;
    std::optional<Duration> m_others;
};

} // namespace

Result<std::vector<trace::Region>>
regionsOf(std::string_view text, std::span<const node::Member> members, std::uint32_t clients)
try {
    for (const auto& geography : geographies) {
        text = text == geography.name ? geography.regions : text;
    }
    return text.empty() ? std::vector<trace::Region>()
                        : RegionReader(text, members, clients).read();
} catch (const Error& error) {
    return error;
}

} // namespace lightcone::faults::actions
