# The course behind nginx: docker build -f deploy/Dockerfile -t course . && docker run -p 8080:80 course
# Under a path: --build-arg BASE_PATH=/x
FROM node:26-bookworm-slim AS build
WORKDIR /course
COPY . .
ARG SITE_URL BASE_PATH REPOSITORY_URL
RUN COMPRESSION=best npm run build

FROM debian:bookworm-slim
RUN apt-get update \
  && apt-get install -y --no-install-recommends nginx libnginx-mod-http-brotli-static \
  && rm -rf /var/lib/apt/lists/* /etc/nginx/sites-enabled/default
ARG BASE_PATH
COPY --from=build /course/dist /srv/course/${BASE_PATH}
COPY deploy/nginx.conf /etc/nginx/conf.d/course.conf
# nginx.conf needs "/x" or "", however BASE_PATH was written.
RUN base="$(echo "/${BASE_PATH}" | sed 's|//*|/|g; s|/$||')" \
  && sed -i "s|set \$base \"\"|set \$base \"${base}\"|; s|# brotli_static|brotli_static|" /etc/nginx/conf.d/course.conf \
  && nginx -t \
  && ln -sf /dev/stdout /var/log/nginx/access.log \
  && ln -sf /dev/stderr /var/log/nginx/error.log
EXPOSE 80
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]
