#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/describe/value.h"
#include "engine/node/protocol.h"
#include "engine/trace/formats/blocks.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::real::cluster {

constexpr std::string_view flightMagic("\x89LCFLT\r\n", 8);

/// The types with which the inputs of a flight recording are encoded. Only `input` is always known.
struct FlightLayout
{
    describe::ShapePtr input{}; ///< mirror::Input
    describe::ShapePtr parameters{};
    describe::ShapePtr state{};
    describe::ShapePtr disk{};
    describe::ShapePtr message{};
    describe::ShapePtr request{};
    describe::ShapePtr write{};
    describe::ShapePtr timer{}; ///< an enum of the kinds of timers

    /// Returns the layout with which this build records such a cluster.
    static FlightLayout of(const node::Protocol&, const node::Setup&);
};

/// Returns true if the same bytes have the same meaning in both types. Ignores facets and tones.
bool haveSameEncoding(const describe::Shape&, const describe::Shape&);

/// The first block of a flight recording. With it, any later build can decode the inputs.
struct FlightHead
{
    std::string protocol{};
    std::string release{}; ///< empty in a file that does not store its types
    std::uint32_t behaviour = 0; ///< node::Card::behaviour
    FlightLayout layout{};
    Bytes parameters{};
    bool continues = false; ///< true if no input is missing since the previous part

    static FlightHead of(const node::Protocol&, const node::Setup&, bool continues);
    static Result<FlightHead> decode(const trace::formats::Block&);

    /// Returns the block, with its header.
    [[nodiscard]] Bytes encode() const;

    /// Decodes parameters or a state. In a file that does not store its types, the record may lack
    /// the last fields of the layout.
    [[nodiscard]] Result<describe::Value> decodeRecord(const describe::ShapePtr&, BytesView) const;

    /// Returns today's parameters for the recorded cluster.
    [[nodiscard]] Result<describe::Value> parametersFor(const node::Card&) const;

    /// Returns true if this build has the recording build's types and steps.
    [[nodiscard]] bool isOfThisBuild(const node::Protocol&, const node::Setup&) const;
};

} // namespace lightcone::real::cluster
