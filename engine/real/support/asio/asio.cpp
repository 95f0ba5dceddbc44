// Compiles Boost.Asio once for the whole project. Other sources see declarations only, because this
// target defines BOOST_ASIO_SEPARATE_COMPILATION.

// Leaves out a deprecated class of older Boost versions, which does not compile with OpenSSL 4.
#define BOOST_ASIO_SSL_IMPL_RFC2818_VERIFICATION_IPP

#include <boost/asio/impl/src.hpp>
#include <boost/asio/ssl/impl/src.hpp>
