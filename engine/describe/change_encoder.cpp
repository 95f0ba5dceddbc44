#include "engine/describe/change_encoder.h"

#include "engine/describe/codec.h"
#include "engine/describe/scalars.h"

#include <algorithm>
#include <utility>

namespace lightcone::describe {

namespace {

class RunEncoder final : public PartReader
{
public:
    explicit RunEncoder(Bytes& out)
        : m_writer(out)
    {
    }

    void read(const Layout& layout, const void* part) override { encode(layout, part, m_writer); }

private:
    ByteWriter m_writer;
};

bool holdsRuns(const Layout& layout)
{
    return layout.listRuns != nullptr
        || std::ranges::any_of(layout.parts,
                               [](const Layout::Part& part) { return holdsRuns(*part.layout); });
}

/// Returns how many runs to drop from the front of each list so that both lists start with the same
/// run. Looks at the first 16 runs of each list, and returns the full sizes if none match.
std::pair<std::size_t, std::size_t> differingRuns(std::span<const SharedRun> before,
                                                  std::span<const SharedRun> after)
{
    constexpr std::size_t nearby = 16;
    for (std::size_t come = 0; come < std::min(after.size(), nearby); ++come) {
        for (std::size_t gone = 0; gone < std::min(before.size(), nearby); ++gone) {
            if (before[gone] == after[come]) {
                return {gone, come};
            }
        }
    }
    return {before.size(), after.size()};
}

} // namespace

Pieces ChangeEncoder::next(Object object)
{
    m_visited = 0;
    m_kept = 0;
    m_fresh.clear();
    m_pieces.clear();
    m_freshEnds.clear();
    read(*object.layout, object.address);
    m_seen.resize(m_visited);
    if (m_fresh.capacity() > 8 * m_fresh.size() + (std::size_t{16} << 20)) {
        m_fresh.shrink_to_fit(); // The buffer once held the whole value, and is now far too large.
    }
    keep(m_pieces.empty() ? 0 : m_pieces.back().from + m_pieces.back().size, 0);
    std::size_t begin = 0;
    for (std::size_t i = 0; i < m_pieces.size(); ++i) {
        m_pieces[i].fresh = BytesView(m_fresh).substr(begin, m_freshEnds[i] - begin);
        begin = m_freshEnds[i];
    }
    return m_pieces;
}

void ChangeEncoder::keep(std::size_t from, std::size_t size)
{
    m_pieces.push_back({{}, from, size});
    m_freshEnds.push_back(m_fresh.size());
    m_kept += size;
}

void ChangeEncoder::read(const Layout& layout, const void* part)
{
    ByteWriter writer(m_fresh);
    if (layout.listRuns != nullptr) {
        writer.varint(layout.count(part));
        m_seen.resize(std::max(m_seen.size(), m_visited + 1));
        follow({&layout, part}, m_seen[m_visited++]);
    } else if (layout.kind == ShapeKind::Optional
               || (layout.readAll != nullptr && layout.count(part) > 0 && holdsRuns(layout))) {
        writer.varint(layout.count(part));
        layout.readAll(part, *this);
    } else if (layout.kind == ShapeKind::Record) {
        const detail::Places places(layout, part);
        for (std::size_t i = 0; i < layout.parts.size(); ++i) {
            read(*layout.parts[i].layout, places[i]);
        }
    } else {
        encode(layout, part, writer);
    }
}

void ChangeEncoder::follow(Object container, Seen& seen)
{
    container.layout->listRuns(container.address, m_runs);
    auto from = std::exchange(seen.offset, m_kept + m_fresh.size());
    for (std::size_t at = 0; at < std::max(m_runs.size(), seen.runs.size());) {
        const auto both = std::min(m_runs.size(), seen.runs.size());
        std::size_t same = 0;
        for (; at < both && m_runs[at] == seen.runs[at]; ++at) {
            same += seen.encoded[at].size;
        }
        if (same > 0) {
            keep(from, same);
        }
        from += same;
        const auto [gone, come] =
            differingRuns(std::span(seen.runs).subspan(at), std::span(m_runs).subspan(at));
        for (auto run = at; run < at + gone; ++run) {
            from += seen.encoded[run].size;
        }
        replace(container, seen, at, gone, come);
        at += come;
    }
}

/// Replaces `gone` old runs at index `at` with `come` current runs, and encodes the current runs.
void ChangeEncoder::replace(Object container, Seen& seen, std::size_t at, std::size_t gone,
                            std::size_t come)
{
    const auto makeRoom = [&](auto& list) {
        const auto place = list.begin() + static_cast<std::ptrdiff_t>(at);
        if (come > gone) {
            list.insert(place, come - gone, {});
        } else {
            list.erase(place, place + static_cast<std::ptrdiff_t>(gone - come));
        }
    };
    makeRoom(seen.runs);
    makeRoom(seen.encoded);
    RunEncoder encoder(m_fresh);
    for (auto run = at; run < at + come; ++run) {
        const auto before = m_fresh.size();
        container.layout->readRun(m_runs[run], encoder);
        seen.runs[run] = m_runs[run];
        seen.encoded[run] = {m_fresh.size() - before,
                             container.layout->keepRun(container.address, run)};
    }
}

} // namespace lightcone::describe
