// Compiles Boost.Asio once for the whole project. Other sources see declarations only, because this
// target defines BOOST_ASIO_SEPARATE_COMPILATION.
#include <boost/asio/impl/src.hpp>
#include <boost/asio/ssl/impl/src.hpp>
