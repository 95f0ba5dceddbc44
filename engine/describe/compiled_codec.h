#pragma once

#include "engine/describe/buffered_writer.h"
#include "engine/describe/codec.h"

#include <boost/mp11/algorithm.hpp>

#include <cstdint>
#include <limits>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

/// An encoder and a decoder that are generated at compile time for one type, with the same bytes
/// and errors as codec.h. They run faster but compile more slowly, so use them only for types that
/// a real node handles on every request. README.md shows how a type opts in.
namespace lightcone::describe {

namespace detail::compiled {

template <class T>
concept PlainOptional = AnyOptional<T> && std::same_as<T, std::optional<Held<T>>>;

template <class T>
void write(const T& value, BufferedWriter& out)
{
    if constexpr (std::unsigned_integral<T>) {
        out.varint(value);
    } else if constexpr (std::signed_integral<T>) {
        out.zigzag(value);
    } else if constexpr (std::same_as<T, Instant>) {
        out.zigzag(value.time_since_epoch().count());
    } else if constexpr (AnyId<T>) {
        out.varint(value.value);
    } else if constexpr (std::same_as<T, RequestId>) {
        out.varint(value.client.value);
        out.varint(value.sequence);
    } else if constexpr (AnyText<T>) {
        out.text(value);
    } else if constexpr (DescribedEnum<T>) {
        out.varint(indexOf(value));
    } else if constexpr (AnyVariant<T>) {
        out.varint(value.index());
        std::visit([&](const auto& held) { compiled::write(held, out); }, value);
    } else if constexpr (PlainOptional<T>) {
        out.varint(value ? 1 : 0);
        if (value) {
            compiled::write(*value, out);
        }
    } else if constexpr (DescribedClass<T>) {
        boost::mp11::mp_for_each<Members<T>>(
            [&](auto member) { compiled::write(value.*member.pointer, out); });
    } else if constexpr (AnyList<T>) {
        out.varint(value.size());
        for (const typename T::value_type& element : value) {
            compiled::write(element, out);
        }
    } else {
        describe::encode(value, out.flushed());
    }
}

template <class T, class Wide>
T narrowed(Wide number, ByteReader& in)
{
    const auto narrow = static_cast<T>(number);
    if (static_cast<Wide>(narrow) != number) {
        in.fail();
    }
    return narrow;
}

template <class T>
void read(T& value, ByteReader& in);

template <class Variant>
void readVariant(Variant& value, ByteReader& in)
{
    constexpr auto alternatives = std::variant_size_v<Variant>;
    const auto index = in.varint();
    if (!in.ok() || index >= alternatives) {
        in.fail();
        return;
    }
    boost::mp11::mp_with_index<alternatives>(index, [&](auto held) {
        compiled::read(value.template emplace<decltype(held)::value>(), in);
    });
}

template <class List>
void readList(List& list, ByteReader& in)
{
    list.clear();
    for (auto left = in.count(); left > 0 && in.ok(); --left) {
        typename List::value_type element{};
        compiled::read(element, in);
        if (in.ok()) {
            list.push_back(std::move(element));
        }
    }
}

template <class T>
void read(T& value, ByteReader& in)
{
    if constexpr (std::same_as<T, bool>) {
        value = narrowed<bool>(in.byte(), in);
    } else if constexpr (std::unsigned_integral<T>) {
        value = narrowed<T>(in.varint(), in);
    } else if constexpr (std::signed_integral<T>) {
        value = narrowed<T>(in.zigzag(), in);
    } else if constexpr (std::same_as<T, Instant>) {
        value = Instant(Duration(in.zigzag()));
    } else if constexpr (AnyId<T>) {
        compiled::read(value.value, in);
    } else if constexpr (std::same_as<T, RequestId>) {
        compiled::read(value.client, in);
        compiled::read(value.sequence, in);
    } else if constexpr (AnyText<T>) {
        value = std::string(in.text());
    } else if constexpr (DescribedEnum<T>) {
        if (const auto known = enumeratorAt<T>(in.varint())) {
            value = *known;
        } else {
            in.fail();
        }
    } else if constexpr (AnyVariant<T>) {
        readVariant(value, in);
    } else if constexpr (PlainOptional<T>) {
        value.reset();
        if (narrowed<bool>(in.byte(), in) && in.ok()) {
            compiled::read(value.emplace(), in);
        }
    } else if constexpr (DescribedClass<T>) {
        boost::mp11::mp_for_each<Members<T>>(
            [&](auto member) { compiled::read(value.*member.pointer, in); });
    } else if constexpr (AnyList<T>) {
        readList(value, in);
    } else {
        describe::decode(layoutOf<T>(), &value, in);
    }
}

} // namespace detail::compiled

template <class T>
void CompiledCodec<T>::encode(const void* object, ByteWriter& writer)
{
    BufferedWriter buffered(writer);
    detail::compiled::write(*static_cast<const T*>(object), buffered);
    buffered.flush();
}

template <class T>
void CompiledCodec<T>::decode(void* object, ByteReader& reader)
{
    detail::compiled::read(*static_cast<T*>(object), reader);
}

} // namespace lightcone::describe
