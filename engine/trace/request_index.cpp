#include "engine/trace/request_index.h"

#include "engine/describe/skim.h"

#include <algorithm>

namespace lightcone::trace {

namespace {

class RequestFinder final : public describe::SkimFinder
{
public:
    explicit RequestFinder(std::vector<RequestId>& found)
        : m_found(found)
    {
    }

    void request(RequestId id) override { m_found.push_back(id); }
    void key(std::string_view) override { }

private:
    std::vector<RequestId>& m_found;
};

/// Returns the shape of the payload's content. For a variant, this is the shape of the active
/// alternative.
const describe::Shape& partOf(const node::Payload& payload)
{
    const auto& whole = *payload.shape();
    const bool isVariant = whole.kind == describe::ShapeKind::Variant;
    return isVariant && payload.tag() < whole.fields.size() ? *whole.fields[payload.tag()].shape
                                                            : whole;
}

/// Stores the request ids that the payload contains in `found`, sorted and without duplicates.
/// `bytes` is a scratch buffer for the encoded payload.
void findRequests(const node::Payload& payload, Bytes& bytes, std::vector<RequestId>& found)
{
    bytes.clear();
    found.clear();
    payload.encode(bytes);
    ByteReader reader(bytes);
    RequestFinder finder(found);
    describe::skim(*payload.shape(), reader, finder);
    std::ranges::sort(found);
    found.erase(std::unique(found.begin(), found.end()), found.end());
}

/// Returns true if an event of this kind inherits the requests of its cause when it names none
/// itself.
bool passesOn(Kind kind)
{
    switch (kind) {
    case Kind::Send:
    case Kind::Deliver:
    case Kind::Drop:
    case Kind::Duplicate:
    case Kind::Write:
    case Kind::Sync:
    case Kind::Note:
    case Kind::Violation:
        return true;
    default:
        return false;
    }
}

/// Returns true if the event introduces its payload. A Deliver, for example, only repeats the
/// payload of its Send.
bool carries(const Event& event)
{
    return event.payload && (event.kind == Kind::Send || event.kind == Kind::Write);
}

constexpr std::size_t recentAnswers = 4096;

bool followCauses(const Trace& trace, EventId id, RequestId request,
                  const RequestMatchCache* recent)
{
    Bytes bytes;
    std::vector<RequestId> found;
    for (; id; id = trace[id].cause) {
        if (recent != nullptr) {
            const auto& known = recent->entries[id.value % recentAnswers];
            if (known.event == id && known.request == request) {
                return known.holds;
            }
        }
        const auto& event = trace[id];
        if (event.request) {
            return event.request == request;
        }
        if (!passesOn(event.kind)) {
            return false;
        }
        if (carries(event) && describe::mayHoldRequests(partOf(*event.payload))) {
            findRequests(*event.payload, bytes, found);
            if (!found.empty()) {
                return std::ranges::binary_search(found, request);
            }
        }
    }
    return false;
}

} // namespace

bool belongsToRequest(const Trace& trace, EventId id, RequestId request, RequestMatchCache* recent)
{
    if (recent == nullptr) {
        return followCauses(trace, id, request, nullptr);
    }
    recent->entries.resize(recentAnswers);
    const auto& event = trace[id];
    const auto& cause = recent->entries[event.cause.value % recentAnswers];
    bool possible = true;
    if (!event.request && cause.event == event.cause && cause.request == request && !cause.holds) {
        // The cause does not belong to the request, so only the event's own payload can name the
        // request. Searching the bytes for the id is faster than parsing them.
        recent->bytes.clear();
        if (carries(event)) {
            event.payload->encode(recent->bytes);
        }
        possible =
            !recent->bytes.empty() && recent->bytes.find(describe::toBytes(request)) != Bytes::npos;
    }
    const bool holds = possible && followCauses(trace, id, request, recent);
    recent->entries[id.value % recentAnswers] = {id, request, holds};
    return holds;
}

void RequestIndex::readEvents(const Trace& trace, EventId last)
{
    if (last <= size()) {
        return;
    }
    m_sets.reserve(last.value);
    forEach(trace, EventId(size().value + 1), last,
            [&](EventId, const Event& event) { m_sets.push_back(setOf(event)); });
}

RequestIndex::Set RequestIndex::setOf(const Event& event)
{
    const auto inherited = event.cause ? m_sets[event.cause.value - 1] : Set{0};
    if (event.request) {
        m_found.assign(1, event.request);
        return internSet(inherited);
    }
    if (!passesOn(event.kind)) {
        return 0;
    }
    return carries(event) ? setInPayload(*event.payload, inherited) : inherited;
}

bool RequestIndex::mayContainRequests(const node::Payload& payload)
{
    const auto* shape = &partOf(payload);
    const auto known = std::ranges::find(m_shapes, shape, &decltype(m_shapes)::value_type::first);
    if (known != m_shapes.end()) {
        return known->second;
    }
    m_shapes.emplace_back(shape, describe::mayHoldRequests(*shape));
    return m_shapes.back().second;
}

RequestIndex::Set RequestIndex::setInPayload(const node::Payload& payload, Set inherited)
{
    if (!mayContainRequests(payload)) {
        return inherited;
    }
    findRequests(payload, m_bytes, m_found);
    if (m_found.empty()) {
        return inherited;
    }
    return internSet(inherited);
}

/// Interns the set in m_found and returns its index. Most sets equal the set of the event's cause
/// or the newest set.
RequestIndex::Set RequestIndex::internSet(Set likely)
{
    const auto newest = static_cast<Set>(m_spans.size() - 1);
    for (const auto set : {likely, newest}) {
        if (std::ranges::equal(requestsOf(set), m_found)) {
            return set;
        }
    }
    m_spans.push_back({m_ids.size(), m_found.size()});
    m_ids.insert(m_ids.end(), m_found.begin(), m_found.end());
    return newest + 1;
}

std::span<const RequestId> RequestIndex::requestsOf(Set set) const
{
    const auto& span = m_spans[set];
    return std::span(m_ids).subspan(span.first, span.count);
}

std::span<const RequestId> RequestIndex::requestsFor(EventId id) const
{
    return id && id <= size() ? requestsOf(m_sets[id.value - 1]) : std::span<const RequestId>{};
}

bool RequestIndex::isFor(EventId id, RequestId request) const
{
    return std::ranges::binary_search(requestsFor(id), request);
}

} // namespace lightcone::trace
