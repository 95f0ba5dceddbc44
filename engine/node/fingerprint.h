#pragma once

#include "engine/core/dice.h"
#include "engine/core/hash.h"
#include "engine/describe/codec.h"
#include "engine/node/payload.h"

#include <boost/pfr/core.hpp>

#include <algorithm>
#include <bit>
#include <tuple>
#include <type_traits>

namespace lightcone::node {

/// A class that lists all its members for fingerprinting: `auto remembered() const { return
/// std::tie(m_a, m_b); }`.
template <class T>
concept ListsItsMemory = requires(const T& value) { value.remembered(); };

/// A class that hashes its own members, and omits those that do not affect its behaviour.
template <class T>
concept HashesItself = requires(const T& value, Hasher& hasher) { value.addTo(hasher); };

template <class T>
concept HasFingerprint = std::is_empty_v<T> || ListsItsMemory<T> || HashesItself<T>;

/// Adds values to a hash: numbers, strings, containers, plain structs, described types, and classes
/// that satisfy HasFingerprint.
template <class... Ts>
void addFingerprint(Hasher&, const Ts&...);

namespace detail {

/// Returns the size that a class with these members would have, including padding.
template <class... Ts>
constexpr std::size_t sizeWith(std::type_identity<std::tuple<const Ts&...>>)
{
    const auto padded = [](std::size_t size, std::size_t to) { return (size + to - 1) / to * to; };
    std::size_t size = 0;
    ((size = padded(size, alignof(Ts)) + sizeof(Ts)), ...);
    return padded(size, std::max({alignof(Ts)...}));
}

template <class T>
void addPart(Hasher& hasher, const T& value)
{
    const auto add = [&](const auto&... parts) { addFingerprint(hasher, parts...); };
    if constexpr (HashesItself<T>) {
        value.addTo(hasher);
    } else if constexpr (ListsItsMemory<T>) {
        static_assert(sizeof(T) <= sizeWith(std::type_identity<decltype(value.remembered())>()),
                      "remembered() must list all members, in their order");
        add(value.remembered());
    } else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
        hasher.add(static_cast<std::uint64_t>(value));
    } else if constexpr (std::same_as<T, double>) {
        hasher.add(std::bit_cast<std::uint64_t>(value));
    } else if constexpr (describe::AnyId<T>) {
        add(value.value);
    } else if constexpr (std::same_as<T, Duration>) {
        add(value.count());
    } else if constexpr (std::same_as<T, Instant>) {
        add(value.time_since_epoch());
    } else if constexpr (std::same_as<T, Dice>) {
        add(value.state());
    } else if constexpr (describe::AnyText<T>) {
        hasher.add(value);
    } else if constexpr (std::same_as<T, PayloadPtr>) {
        Bytes bytes;
        if (value) {
            bytes = value->name();
            value->encode(bytes);
        }
        hasher.add(bytes);
    } else if constexpr (describe::DescribedClass<T> || describe::AnyVariant<T>) {
        describe::addToHash(describe::layoutOf<T>(), &value, hasher);
    } else if constexpr (describe::AnyOptional<T>) {
        value ? add(true, *value) : add(false);
    } else if constexpr (requires { value.begin(); }) {
        add(value.size());
        for (const typename T::value_type& element : value) {
            add(element);
        }
    } else if constexpr (requires { std::tuple_size<T>::value; }) {
        std::apply(add, value);
    } else if constexpr (!std::is_empty_v<T>) {
        add(boost::pfr::structure_tie(value));
    }
}

} // namespace detail

template <class... Ts>
void addFingerprint(Hasher& hasher, const Ts&... values)
{
    (detail::addPart(hasher, values), ...);
}

/// Returns a hash of the values. A search treats states with the same fingerprint as one state.
template <class... Ts>
std::uint64_t fingerprintOf(const Ts&... values)
{
    Hasher hasher;
    addFingerprint(hasher, values...);
    return hasher.value();
}

} // namespace lightcone::node
